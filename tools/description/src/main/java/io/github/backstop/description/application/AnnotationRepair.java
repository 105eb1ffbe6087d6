// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.bcel.classfile.AnnotationElementValue;
import org.apache.bcel.classfile.AnnotationEntry;
import org.apache.bcel.classfile.ArrayElementValue;
import org.apache.bcel.classfile.Attribute;
import org.apache.bcel.classfile.ClassFormatException;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.Constant;
import org.apache.bcel.classfile.ConstantPool;
import org.apache.bcel.classfile.ConstantUtf8;
import org.apache.bcel.classfile.ElementValue;
import org.apache.bcel.classfile.ElementValuePair;
import org.apache.bcel.classfile.ExceptionTable;
import org.apache.bcel.classfile.FieldOrMethod;
import org.apache.bcel.classfile.JavaClass;
import org.apache.bcel.classfile.Method;
import org.apache.bcel.classfile.RuntimeVisibleAnnotations;
import org.apache.bcel.classfile.SimpleElementValue;

/** Corrects annotations that other servers accept and Payara refuses. The code and its meaning stay the same. */
final class AnnotationRepair {
    /** An annotation in a class file: its type and its number of values. */
    private static final int ANNOTATION_BYTES = 4;
    /** Its enum value: the name, a tag, the type and the constant. */
    private static final int ENUM_VALUE_BYTES = 7;
    private static final String KNOWN_UNCHECKED =
            "(java\\.lang\\.(Runtime|IllegalState|IllegalArgument)|(javax|jakarta)\\.ejb\\.EJB)Exception";

    private final JavaClass type;
    private final Set<String> repairs = new LinkedHashSet<>();

    private AnnotationRepair(JavaClass type) {
        this.type = type;
    }

    static boolean mayApply(byte[] classFile) {
        String text = new String(classFile, StandardCharsets.ISO_8859_1);
        return text.contains("/ejb/TransactionAttribute;")
                || ((text.contains("/annotation/PostConstruct;") || text.contains("/annotation/PreDestroy;"))
                        && text.contains("Exceptions"))
                || (text.contains("/annotation/Resource;") && text.contains("java:comp/env/"));
    }

    /** Returns nothing for a class that needs no repair. */
    static Optional<ArchiveContents.Repair> apply(String path, Path file, byte[] classFile, boolean beanManaged)
            throws IOException {
        try {
            AnnotationRepair repair = new AnnotationRepair(new ClassParser(new ByteArrayInputStream(classFile), path)
                    .parse());
            repair.run(beanManaged);
            return repair.repairs.isEmpty() ? Optional.empty() : Optional.of(new ArchiveContents.Repair(path, file,
                    Optional.of(repair.type.getBytes()), String.join("; ", repair.repairs)));
        } catch (ClassFormatException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void run(boolean beanManaged) {
        Stream.of(type.getMethods()).forEach(this::removeThrowsClause);
        List<Attribute> attributes = Stream.concat(Stream.of(type.getAttributes()),
                Stream.<FieldOrMethod[]>of(type.getFields(), type.getMethods()).flatMap(Arrays::stream)
                        .flatMap(member -> Stream.of(member.getAttributes()))).toList();
        for (Attribute attribute : attributes) {
            if (attribute instanceof RuntimeVisibleAnnotations annotations) {
                Stream.of(annotations.getAnnotationEntries()).forEach(this::shortenName);
                if (beanManaged) {
                    removeTransactionAttribute(annotations);
                }
            }
        }
    }

    /** The JVM does not check the clause. An interceptor's method, which has a parameter, may have one. */
    private void removeThrowsClause(Method method) {
        ExceptionTable thrown = method.getExceptionTable();
        if (thrown != null && method.getArgumentTypes().length == 0
                && ClassFile.find(method.getAnnotationEntries(), "annotation/(PostConstruct|PreDestroy)").isPresent()
                && !Stream.of(thrown.getExceptionNames()).allMatch(name -> name.matches(KNOWN_UNCHECKED))) {
            method.setAttributes(Stream.of(method.getAttributes()).filter(one -> !(one instanceof ExceptionTable))
                    .toArray(Attribute[]::new));
            repairs.add("removed the throws clause of a lifecycle method, where Payara refuses checked exceptions");
        }
    }

    /** Payara takes the two spellings of a name for two references, which then conflict or have no binding. */
    private void shortenName(AnnotationEntry annotation) {
        if (is(annotation, "annotation/Resources")) {
            values(annotation, "value").filter(ArrayElementValue.class::isInstance)
                    .flatMap(all -> Stream.of(((ArrayElementValue) all).getElementValuesArray()))
                    .filter(AnnotationElementValue.class::isInstance)
                    .forEach(one -> shortenName(((AnnotationElementValue) one).getAnnotationEntry()));
        } else if (is(annotation, "annotation/Resource")) {
            values(annotation, "name").forEach(value -> {
                String name = JndiNames.inEnvironment(value.stringifyValue());
                if (value instanceof SimpleElementValue text && !name.equals(text.stringifyValue())) {
                    // a lookup in the code may share the old constant
                    text.setIndex(addConstant(type.getConstantPool(), name));
                    repairs.add("removed java:comp/env/ from the name of a @Resource");
                }
            });
        }
    }

    static int addConstant(ConstantPool pool, String text) {
        Constant[] constants = Arrays.copyOf(pool.getConstantPool(), pool.getLength() + 1);
        constants[constants.length - 1] = new ConstantUtf8(text);
        pool.setConstantPool(constants);
        return constants.length - 1;
    }

    private void removeTransactionAttribute(RuntimeVisibleAnnotations annotations) {
        for (AnnotationEntry annotation : annotations.getAnnotationEntries()) {
            if (is(annotation, "ejb/TransactionAttribute")) {
                annotations.setAnnotationTable(Stream.of(annotations.getAnnotationEntries())
                        .filter(other -> !other.equals(annotation)).toArray(AnnotationEntry[]::new));
                annotations.setLength(annotations.getLength() - ANNOTATION_BYTES
                        - annotation.getNumElementValuePairs() * ENUM_VALUE_BYTES);
                repairs.add("removed @TransactionAttribute, which has no effect with bean-managed transactions");
            }
        }
    }

    private static boolean is(AnnotationEntry annotation, String name) {
        return annotation.getAnnotationType().matches("L(javax|jakarta)/" + name + ";");
    }

    private static Stream<ElementValue> values(AnnotationEntry annotation, String name) {
        return Stream.of(annotation.getElementValuePairs()).filter(pair -> pair.getNameString().equals(name))
                .map(ElementValuePair::getValue);
    }
}
