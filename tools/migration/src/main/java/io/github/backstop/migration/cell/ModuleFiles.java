// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.classfile.AnnotationElementValue;
import org.apache.bcel.classfile.AnnotationEntry;
import org.apache.bcel.classfile.ArrayElementValue;
import org.apache.bcel.classfile.ClassFormatException;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.ElementValue;
import org.apache.bcel.classfile.ElementValuePair;
import org.apache.bcel.classfile.JavaClass;

/** The descriptors of a module, and what its classes add to them. */
final class ModuleFiles {
    /** Group 1 is the module's directory, if any, and group 2 the file name. */
    static final Pattern DESCRIPTOR = Pattern.compile("(?:(.*)/)?(?:META|WEB)-INF/((?:ejb-jar|ejb-jar_merged|web"
            + "|glassfish-ejb-jar|glassfish-web|jboss-ejb3|jboss-web)\\.xml|ibm-(?:ejb-jar|web)-bnd\\.xm[il])");
    private static final Pattern IBM_API = Pattern.compile("com/ibm/(?:websphere/(?!samples)\\w+|wsspi/\\w+|mq/jms"
            + "|msg/client/jms|jms)(?=/)");

    final Map<String, Descriptor> descriptors = new TreeMap<>();
    /** Activation properties of {@code @MessageDriven}, by bean name. */
    final Map<String, Map<String, String>> annotatedBeans = new TreeMap<>();
    /** Packages that the conversion to Jakarta EE does not replace. */
    final Set<String> ibmPackages = new TreeSet<>();
    final Source source;

    ModuleFiles(Path shown) {
        source = new Source(shown, 1);
    }

    void addClass(Path shown, byte[] bytes) throws IOException, UnreadableCellException {
        String constants = new String(bytes, StandardCharsets.ISO_8859_1);
        IBM_API.matcher(constants).results().forEach(found -> ibmPackages.add(found.group().replace('/', '.')));
        if (!constants.contains("/ejb/MessageDriven;")) {
            return;
        }
        try {
            JavaClass type = new ClassParser(new ByteArrayInputStream(bytes), shown.toString()).parse();
            for (AnnotationEntry annotation : type.getAnnotationEntries()) {
                if (annotation.getAnnotationType().endsWith("/ejb/MessageDriven;")) {
                    String name = text(annotation, "name");
                    annotatedBeans.put(name.isEmpty() ? type.getClassName().replaceFirst(".*\\.", "") : name,
                            activationProperties(annotation));
                }
            }
        } catch (ClassFormatException e) {
            throw new UnreadableCellException(shown + ": damaged class file: " + e.getMessage());
        }
    }

    private static Map<String, String> activationProperties(AnnotationEntry bean) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (member(bean, "activationConfig").orElse(null) instanceof ArrayElementValue array) {
            for (ElementValue element : array.getElementValuesArray()) {
                if (element instanceof AnnotationElementValue property) {
                    properties.put(text(property.getAnnotationEntry(), "propertyName"),
                            text(property.getAnnotationEntry(), "propertyValue"));
                }
            }
        }
        return properties;
    }

    private static String text(AnnotationEntry annotation, String name) {
        return XmlFile.oneLine(member(annotation, name).map(ElementValue::stringifyValue).orElse(""));
    }

    private static Optional<ElementValue> member(AnnotationEntry annotation, String name) {
        return Stream.of(annotation.getElementValuePairs()).filter(pair -> pair.getNameString().equals(name))
                .map(ElementValuePair::getValue).findFirst();
    }
}
