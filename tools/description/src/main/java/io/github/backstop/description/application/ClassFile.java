// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.classfile.AnnotationElementValue;
import org.apache.bcel.classfile.AnnotationEntry;
import org.apache.bcel.classfile.ArrayElementValue;
import org.apache.bcel.classfile.ClassFormatException;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.ElementValue;
import org.apache.bcel.classfile.ElementValuePair;
import org.apache.bcel.classfile.Field;
import org.apache.bcel.classfile.FieldOrMethod;
import org.apache.bcel.classfile.JavaClass;
import org.apache.bcel.classfile.Method;
import org.apache.bcel.classfile.ParameterAnnotationEntry;
import org.apache.bcel.generic.CHECKCAST;
import org.apache.bcel.generic.ClassGenException;
import org.apache.bcel.generic.ConstantPoolGen;
import org.apache.bcel.generic.Instruction;
import org.apache.bcel.generic.InstructionList;
import org.apache.bcel.generic.InvokeInstruction;
import org.apache.bcel.generic.LDC;

/** What a class declares to its container, read without loading it. */
public final class ClassFile {
    private static final Pattern DECLARES = Pattern.compile("/ejb/(MessageDriven|Stateless|Stateful|Singleton|EJB"
            + "|Schedules?);|/annotation/Resources?;|/jms/JMS(Context|\\w+Definitions?);|javax/naming/"
            + "|/inject/Produces;|/resource/\\w+Definitions?;");
    private static final String FACTORY = "jakarta.jms.ConnectionFactory";
    private static final Pattern CONTEXT = Pattern.compile("/jms/JMSContext;");
    private static final Pattern BUILT_IN = Pattern.compile("(javax|jakarta)\\.faces\\.(context\\.(FacesContext"
            + "|ExternalContext|Flash)|application\\.ResourceHandler|component\\.UIViewRoot)");
    private static final Pattern VALUE_TYPE = Pattern.compile("byte|char|short|int|long|float|double|boolean"
            + "|java\\.lang\\.(String|Byte|Character|Short|Integer|Long|Float|Double|Boolean)");
    private static final Pattern RESOURCE_TYPE = Pattern.compile("(javax|jakarta)\\.(jms\\.\\w+|sql\\.DataSource"
            + "|mail\\.Session)|java\\.net\\.URL|com\\.ibm\\..*jms\\.\\w+");

    /**
     * A resource that the class needs.
     *
     * @param name   of the reference; empty if the code looks the resource up itself
     * @param target its {@code lookup} or {@code mappedName}, or empty
     * @param mapped whether that is a {@code mappedName}, which not every server reads
     */
    public record Injection(String name, String type, String target, boolean mapped) {
        Injection(String type, String target) {
            this("", type, target, false);
        }

        public boolean isJms() {
            return type.contains(".jms.");
        }

        /** Returns whether it is a text or a number that the server binds, and no resource. */
        public boolean isValue() {
            return VALUE_TYPE.matcher(type).matches();
        }

        public boolean isDestination() {
            return type.matches(".*(Queue|Topic|Destination)");
        }
    }

    private final JavaClass type;
    private final Path shown;
    private final List<Injection> injections = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<Change> jakartaChanges = new ArrayList<>();
    private final List<Change> wildFlyNames = new ArrayList<>();
    private final Map<String, String> activation = new LinkedHashMap<>();
    private boolean signsOnToDatabase;

    private ClassFile(Path shown, JavaClass type) {
        this.shown = shown;
        this.type = type;
    }

    /** What is kept of a class. The bean's type and name are empty unless an annotation makes it one. */
    public record Declarations(Path file, String name, String superclass, String beanType, String beanName,
                               String mappedName, String adapter, Map<String, String> activation,
                               List<Injection> injections, boolean signsOnToDatabase, List<Change> changes,
                               List<Change> jakartaChanges, String listener, List<String> wildFlyAnnotations,
                               List<DestinationDefinition> destinations, JBossDeclarations jboss, boolean beanManaged) {

        public boolean isMessageDriven() {
            return beanType.equals("message-driven");
        }
    }

    /** Returns nothing for a class that declares nothing. */
    public static Optional<Declarations> read(Path shown, byte[] bytes) throws IOException {
        if (!DECLARES.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).find()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ClassFile(shown, new ClassParser(new ByteArrayInputStream(bytes), shown.toString())
                    .parse()).declarations());
        } catch (ClassFormatException | ClassGenException e) {
            throw new IOException("damaged class file " + shown + ": " + e.getMessage(), e);
        }
    }

    private Declarations declarations() {
        annotations(type.getAnnotationEntries(), "", "");
        for (Field field : type.getFields()) {
            annotations(field.getAnnotationEntries(), field.getName(), field.getType().toString());
            contexts(field, Stream.empty());
            producer(field.getAnnotationEntries(), field.getType().toString());
        }
        ConstantPoolGen constants = new ConstantPoolGen(type.getConstantPool());
        for (Method method : type.getMethods()) {
            annotations(method.getAnnotationEntries(),
                    PropertyNames.canonical(method.getName().replaceFirst("^set", "")),
                    method.getArgumentTypes().length == 1 ? method.getArgumentTypes()[0].toString() : "");
            contexts(method, Stream.of(method.getParameterAnnotationEntries())
                    .map(ParameterAnnotationEntry::getAnnotationEntries));
            producer(method.getAnnotationEntries(), method.getReturnType().toString());
            if (method.getCode() != null) {
                code(method, constants);
            }
        }
        Optional<AnnotationEntry> listener = find(type.getAnnotationEntries(), "ejb/MessageDriven");
        listener.stream().flatMap(bean -> nested(bean, "activationConfig")).forEach(property ->
                activation.put(text(property, "propertyName"), text(property, "propertyValue")));
        Optional<AnnotationEntry> bean = find(type.getAnnotationEntries(),
                "ejb/(MessageDriven|Stateless|Stateful|Singleton)");
        if (Stream.of("MessageDriven", "Stateless", "Stateful", "Singleton")
                .filter(kind -> find(type.getAnnotationEntries(), "ejb/" + kind).isPresent()).count() > 1) {
            changes.add(new Change(shown, "is annotated as several kinds of bean. Keep one annotation"));
        }
        return new Declarations(shown, type.getClassName(), type.getSuperclassName(),
                listener.isPresent() ? "message-driven" : bean.isPresent() ? "session" : "",
                bean.map(one -> text(one, "name")).map(name -> name.isEmpty()
                        ? type.getClassName().replaceFirst(".*\\.", "") : name).orElse(""),
                bean.map(one -> text(one, "mappedName")).orElse(""),
                find(type.getAnnotationEntries(), "ejb3/annotation/ResourceAdapter").map(one -> text(one, "value"))
                        .orElse(""), activation, injections, signsOnToDatabase, changes, jakartaChanges,
                listener.map(one -> className(one, "messageListenerInterface")).orElse(""), wildFlyAnnotations(),
                DestinationAnnotations.read(shown, type),
                JBossDeclarations.of(type.getAnnotationEntries(), wildFlyNames),
                find(type.getAnnotationEntries(), "ejb/TransactionManagement")
                        .filter(one -> text(one, "value").equals("BEAN")).isPresent());
    }

    /** Returns those that say when, where and with how many instances a bean gets messages. */
    private List<String> wildFlyAnnotations() {
        return Stream.of("Pool", "DeliveryActive", "DeliveryGroup", "DeliveryGroups", "ClusteredSingleton")
                .filter(name -> find(type.getAnnotationEntries(), "ejb3/annotation/" + name).isPresent()).toList();
    }

    /** An injected JMSContext without {@code @JMSConnectionFactory} belongs to the server's default factory. */
    private void contexts(FieldOrMethod member, Stream<AnnotationEntry[]> parameters) {
        List<AnnotationEntry> factories = Stream.concat(Stream.<AnnotationEntry[]>of(member.getAnnotationEntries()),
                parameters).flatMap(all -> find(all, "jms/JMSConnectionFactory").stream()).toList();
        factories.forEach(one -> injections.add(new Injection(FACTORY, text(one, "value"))));
        String signature = Objects.requireNonNullElse(member.getGenericSignature(), member.getSignature());
        if (find(member.getAnnotationEntries(), "inject/Inject").isPresent()
                && CONTEXT.matcher(signature).results().count() > factories.size()) {
            injections.add(new Injection(FACTORY, JndiNames.DEFAULT_FACTORY));
        }
    }

    /** Before Faces 2.3, applications produced these objects themselves. A qualifier keeps a producer apart. */
    private void producer(AnnotationEntry[] annotations, String product) {
        if (BUILT_IN.matcher(product).matches() && find(annotations, "enterprise/inject/Produces").isPresent()
                && Stream.of(annotations).allMatch(one -> one.getAnnotationType().matches("L(javax?|jakarta)/.*"))) {
            jakartaChanges.add(new Change(shown, "produces the " + product.replaceFirst(".*\\.", "") + ", which is "
                    + "ambiguous beside that of Jakarta Faces 4. Remove the producer"));
        }
    }

    private void annotations(AnnotationEntry[] annotations, String member, String memberType) {
        find(annotations, "annotation/Resource").ifPresent(one -> resource(one, member, memberType));
        find(annotations, "annotation/Resources").stream().flatMap(all -> nested(all, "value"))
                .forEach(one -> resource(one, member, memberType));
        find(annotations, "ejb/EJB").map(one -> text(one, "lookup")).filter(JndiNames::isGlobal).ifPresent(name ->
                changes.add(new Change(TargetServer.LIBERTY.others(), shown, "looks up a bean by WebSphere's name "
                        + name + ". Use its java:global name")));
        if (Stream.concat(find(annotations, "ejb/Schedule").stream(), find(annotations, "ejb/Schedules").stream()
                .flatMap(all -> nested(all, "value"))).anyMatch(one -> !text(one, "persistent").equals("false"))) {
            changes.add(new Change(Set.of(TargetServer.LIBERTY), shown, "has a persistent timer. Set persistent=false, "
                    + "or add Liberty's persistent timer feature and a DefaultDataSource").onServer());
        }
        Stream.concat(repeated(annotations, "jms/JMSConnectionFactoryDefinition"),
                Stream.of("ConnectionFactory", "AdministeredObject")
                        .flatMap(kind -> repeated(annotations, "resource/" + kind + "Definition"))
                        .filter(one -> DefinedResources.mayBeJms(text(one, "interfaceName"))))
                .forEach(one -> changes.add(DefinedResources.notCarriedOver(shown, text(one, "name"),
                        DefinedResources.level("transactional=" + text(one, "transactional"),
                                "transactionSupport=" + text(one, "transactionSupport")))));
    }

    /** Returns the annotations of a type, including those in its container annotation. */
    static Stream<AnnotationEntry> repeated(AnnotationEntry[] annotations, String name) {
        return Stream.concat(find(annotations, name).stream(),
                find(annotations, name + "s").stream().flatMap(all -> nested(all, "value")));
    }

    private static String className(AnnotationEntry annotation, String name) {
        return text(annotation, name).replaceAll("^L|;$", "").replace('/', '.');
    }

    private void resource(AnnotationEntry resource, String member, String memberType) {
        String declared = className(resource, "type");
        String javaType = declared.isEmpty() ? memberType : declared;
        String name = text(resource, "name");
        String lookup = text(resource, "lookup");
        signsOnToDatabase |= javaType.equals("javax.sql.DataSource")
                && text(resource, "authenticationType").equals("APPLICATION");
        boolean boundValue = VALUE_TYPE.matcher(javaType).matches() && !lookup.isEmpty();
        if (lookup.equals(JndiNames.DEFAULT_FACTORY) && !javaType.contains(".jms.")) {
            javaType = FACTORY;
        }
        String target = lookup.isEmpty() ? text(resource, "mappedName") : lookup;
        boolean followed = boundValue || RESOURCE_TYPE.matcher(javaType).matches();
        JBossDeclarations.edit(shown, name, target, followed, !member.isEmpty()).ifPresent(wildFlyNames::add);
        if (followed) {
            injections.add(new Injection(name.isEmpty() ? type.getClassName() + "/" + member : name, javaType,
                    target, lookup.isEmpty()));
        }
    }

    /** Finds {@code (Queue) context.lookup("name")}. A name that is computed cannot be seen. */
    private void code(Method method, ConstantPoolGen constants) {
        Instruction[] code = new InstructionList(method.getCode().getCode()).getInstructions();
        for (int i = 0; i < code.length; i++) {
            if (code[i] instanceof LDC load && load.getType(constants).toString().equals("java.lang.String")) {
                String name = load.getValue(constants).toString();
                if (!name.startsWith("java:comp/env") && i + 2 < code.length
                        && code[i + 1] instanceof InvokeInstruction call
                        && call.getMethodName(constants).matches("lookup|doLookup")
                        && code[i + 2] instanceof CHECKCAST cast
                        && RESOURCE_TYPE.matcher(cast.getType(constants).toString()).matches()) {
                    injections.add(new Injection(cast.getType(constants).toString(), oneLine(name)));
                }
            }
        }
    }

    static Optional<AnnotationEntry> find(AnnotationEntry[] annotations, String name) {
        return Stream.of(annotations)
                .filter(one -> one.getAnnotationType().matches("L(javax|jakarta|org/jboss)/" + name + ";"))
                .findFirst();
    }

    private static Stream<AnnotationEntry> nested(AnnotationEntry annotation, String name) {
        return member(annotation, name).orElse(null) instanceof ArrayElementValue array
                ? Stream.of(array.getElementValuesArray()).filter(AnnotationElementValue.class::isInstance)
                        .map(one -> ((AnnotationElementValue) one).getAnnotationEntry()) : Stream.empty();
    }

    static String text(AnnotationEntry annotation, String name) {
        return oneLine(member(annotation, name).map(ElementValue::stringifyValue).orElse(""));
    }

    public static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
    }

    static Optional<ElementValue> member(AnnotationEntry annotation, String name) {
        return Stream.of(annotation.getElementValuePairs()).filter(pair -> pair.getNameString().equals(name))
                .map(ElementValuePair::getValue).findFirst();
    }
}
