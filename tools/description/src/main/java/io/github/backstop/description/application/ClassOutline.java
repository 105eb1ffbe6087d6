// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.classfile.AnnotationEntry;
import org.apache.bcel.classfile.ArrayElementValue;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.ElementValue;
import org.apache.bcel.classfile.JavaClass;
import org.apache.bcel.classfile.Method;
import org.apache.bcel.generic.ConstantPoolGen;
import org.apache.bcel.generic.Instruction;
import org.apache.bcel.generic.InstructionList;
import org.apache.bcel.generic.InvokeInstruction;
import org.apache.bcel.generic.LDC;

/**
 * What a class adds to the enterprise beans that extend, implement or call it.
 *
 * @param remote the interfaces that its {@code @Remote} lists, which may be none
 * @param memberTypes the classes that its fields, methods and constructors declare, except the JDK's
 * @param webComponent whether an annotation makes it a servlet, a filter or a listener
 * @param bodies by method name: what its constructors run, and all its methods if it names java:comp/env
 */
record ClassOutline(Path file, String name, String superclass, List<String> interfaces, boolean beanManaged,
                    boolean hasTransactionAttributes, Optional<List<String>> remote, Optional<String> remoteHome,
                    List<String> memberTypes, boolean webComponent, Map<String, Body> bodies) {

    static final String CONSTRUCTOR = "<init>";
    private static final String ENVIRONMENT = "java:comp/env";
    private static final Pattern CLASS_IN_SIGNATURE = Pattern.compile("L([^;]+);");

    record Call(String className, String method) { }

    record Body(boolean usesEnvironment, Set<Call> calls) { }

    /** Returns nothing for a damaged class, which the conversion reports. */
    static Optional<ClassOutline> read(Path file, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        try {
            JavaClass type = new ClassParser(new ByteArrayInputStream(bytes), file.toString()).parse();
            AnnotationEntry[] annotations = type.getAnnotationEntries();
            return Optional.of(new ClassOutline(file, type.getClassName(), type.getSuperclassName(),
                    List.of(type.getInterfaceNames()),
                    values(annotations, "ejb/TransactionManagement").orElse(List.of()).contains("BEAN"),
                    text.contains("/ejb/TransactionAttribute;"), values(annotations, "ejb/Remote"),
                    values(annotations, "ejb/RemoteHome").flatMap(all -> all.stream().findFirst()),
                    memberTypes(type),
                    ClassFile.find(annotations, "servlet/annotation/Web(Servlet|Filter|Listener)").isPresent(),
                    bodies(type, text.contains(ENVIRONMENT))));
        } catch (IOException | RuntimeException damaged) {
            return Optional.empty();
        }
    }

    private static List<String> memberTypes(JavaClass type) {
        Stream<String> signatures = Stream.concat(Stream.of(type.getFields()), Stream.of(type.getMethods()))
                .flatMap(member -> CLASS_IN_SIGNATURE.matcher(member.getSignature()).results())
                .map(found -> found.group(1).replace('/', '.'));
        Stream<String> thrown = Stream.of(type.getMethods()).map(Method::getExceptionTable).filter(Objects::nonNull)
                .flatMap(table -> Stream.of(table.getExceptionNames()));
        return Stream.concat(signatures, thrown).filter(name -> !name.startsWith("java.")).distinct()
                .map(String::intern).toList();
    }

    private static Optional<List<String>> values(AnnotationEntry[] annotations, String name) {
        return ClassFile.find(annotations, name).map(annotation -> ClassFile.member(annotation, "value").stream()
                .flatMap(value -> value instanceof ArrayElementValue array
                        ? Stream.of(array.getElementValuesArray()) : Stream.of(value))
                .map(ElementValue::stringifyValue).map(value -> value.replaceAll("^L|;$", "").replace('/', '.'))
                .toList());
    }

    /** Following every method of a large application would fill the heap. */
    private static Map<String, Body> bodies(JavaClass type, boolean all) {
        Map<String, Body> bodies = new HashMap<>();
        ConstantPoolGen constants = new ConstantPoolGen(type.getConstantPool());
        Deque<String> waiting = new ArrayDeque<>(all ? Stream.of(type.getMethods()).map(Method::getName).toList()
                : List.of(CONSTRUCTOR));
        while (!waiting.isEmpty()) {
            String name = waiting.pop();
            List<Method> overloads = bodies.containsKey(name) ? List.of() : Stream.of(type.getMethods())
                    .filter(method -> method.getName().equals(name) && method.getCode() != null).toList();
            if (!overloads.isEmpty()) {
                Body body = body(overloads, constants);
                bodies.put(name, body);
                body.calls().stream().filter(call -> call.className().equals(type.getClassName()))
                        .forEach(call -> waiting.add(call.method()));
            }
        }
        return Map.copyOf(bodies);
    }

    private static Body body(List<Method> overloads, ConstantPoolGen constants) {
        boolean usesEnvironment = false;
        Set<Call> calls = new HashSet<>();
        for (Method method : overloads) {
            for (Instruction one : new InstructionList(method.getCode().getCode()).getInstructions()) {
                if (one instanceof InvokeInstruction call && !call.getClassName(constants).startsWith("java.")) {
                    calls.add(new Call(call.getClassName(constants), call.getMethodName(constants)));
                } else if (one instanceof LDC load && load.getType(constants).toString().equals("java.lang.String")) {
                    usesEnvironment |= load.getValue(constants).toString().startsWith(ENVIRONMENT);
                }
            }
        }
        return new Body(usesEnvironment, Set.copyOf(calls));
    }
}
