// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.bcel.classfile.AnnotationElementValue;
import org.apache.bcel.classfile.AnnotationEntry;
import org.apache.bcel.classfile.ArrayElementValue;
import org.apache.bcel.classfile.Attribute;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.ConstantPool;
import org.apache.bcel.classfile.ElementValue;
import org.apache.bcel.classfile.ElementValuePair;
import org.apache.bcel.classfile.JavaClass;
import org.apache.bcel.classfile.RuntimeVisibleAnnotations;
import org.apache.bcel.classfile.SimpleElementValue;

/** Reads and rewrites {@code @JMSDestinationDefinition}. Servers differ in how a descriptor would override it. */
final class DestinationAnnotations {
    private static final String TYPE = "jms/JMSDestinationDefinition";

    private final JavaClass type;
    private final ConstantPool pool;
    private final DefinedResources defined;
    private final List<String> repairs = new ArrayList<>();

    private DestinationAnnotations(JavaClass type, DefinedResources defined) {
        this.type = type;
        this.defined = defined;
        pool = type.getConstantPool();
    }

    static List<DestinationDefinition> read(Path file, JavaClass type) {
        return ClassFile.repeated(type.getAnnotationEntries(), TYPE).map(one -> {
            Map<String, String> properties = new TreeMap<>();
            if (ClassFile.member(one, "properties").orElse(null) instanceof ArrayElementValue all) {
                for (ElementValue property : all.getElementValuesArray()) {
                    String[] pair = ClassFile.oneLine(property.stringifyValue()).split("=", 2);
                    properties.put(PropertyNames.canonical(pair[0].strip()), pair.length > 1 ? pair[1].strip() : "");
                }
            }
            return new DestinationDefinition(file, ClassFile.text(one, "name"), ClassFile.text(one, "interfaceName"),
                    ClassFile.text(one, "resourceAdapter"), ClassFile.text(one, "destinationName"), properties);
        }).toList();
    }

    static boolean mayApply(byte[] classFile) {
        return new String(classFile, StandardCharsets.ISO_8859_1).contains(TYPE);
    }

    /** Returns nothing for a class that has none of the definitions which are carried over. */
    static Optional<ArchiveContents.Repair> apply(String path, Path file, byte[] classFile, DefinedResources defined)
            throws IOException {
        if (!mayApply(classFile)) {
            return Optional.empty();
        }
        JavaClass type = new ClassParser(new ByteArrayInputStream(classFile), path).parse();
        List<String> repairs = new DestinationAnnotations(type, defined).rewrite();
        return repairs.isEmpty() ? Optional.empty() : Optional.of(new ArchiveContents.Repair(path, file,
                Optional.of(type.getBytes()), String.join("; ", repairs)));
    }

    private List<String> rewrite() throws IOException {
        for (Attribute attribute : type.getAttributes()) {
            if (attribute instanceof RuntimeVisibleAnnotations annotations) {
                annotations.setAnnotationTable(Stream.of(annotations.getAnnotationEntries()).flatMap(this::rewritten)
                        .toArray(AnnotationEntry[]::new));
                DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream());
                for (AnnotationEntry annotation : annotations.getAnnotationEntries()) {
                    annotation.dump(counter);
                }
                annotations.setLength(Short.BYTES + counter.size());
            }
        }
        return repairs;
    }

    private Stream<AnnotationEntry> rewritten(AnnotationEntry old) {
        AnnotationEntry[] alone = {old};
        AnnotationEntry copy = new AnnotationEntry(old.getTypeIndex(), pool, true);
        if (ClassFile.find(alone, TYPE + "s").isPresent()) {
            ArrayElementValue rest = array(ClassFile.repeated(alone, TYPE).flatMap(this::rewritten)
                    .map(one -> new AnnotationElementValue(ElementValue.ANNOTATION, one, pool)));
            set(copy, "value", rest);
            return rest.getElementValuesArraySize() == 0 ? Stream.empty() : Stream.of(copy);
        }
        Optional<DestinationDefinition> found = ClassFile.find(alone, TYPE)
                .flatMap(one -> defined.destination(ClassFile.text(one, "name")));
        if (found.isEmpty()) {
            return Stream.of(old);
        }
        DestinationDefinition definition = found.get();
        repairs.add(definition.repair());
        if (definition.movesToServer()) {
            return Stream.empty();
        }
        set(copy, "name", text(definition.name()));
        set(copy, "interfaceName", text(definition.type()));
        set(copy, "className", text(definition.className()));
        set(copy, "resourceAdapter", text(DestinationDefinition.ADAPTER));
        set(copy, "properties", array(definition.mqProperties().entrySet().stream()
                .map(one -> text(one.getKey() + "=" + one.getValue()))));
        return Stream.of(copy);
    }

    private void set(AnnotationEntry annotation, String name, ElementValue value) {
        annotation.addElementNameValuePair(new ElementValuePair(AnnotationRepair.addConstant(pool, name), value, pool));
    }

    private ElementValue text(String value) {
        return new SimpleElementValue(ElementValue.STRING, AnnotationRepair.addConstant(pool, value), pool);
    }

    private ArrayElementValue array(Stream<ElementValue> values) {
        return new ArrayElementValue(ElementValue.ARRAY, values.toArray(ElementValue[]::new), pool);
    }
}
