// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * A bean as its annotations and its descriptor define it together.
 *
 * @param module    the path of the nested archive that has it
 * @param type      {@code session}, {@code message-driven} or {@code entity}
 * @param annotated whether a server reads the annotations of its classes
 * @param hierarchy its class and the superclasses, as far as the application has them
 */
record EnterpriseBean(String module, String name, String type, boolean annotated, List<ClassOutline> hierarchy,
                      Optional<ClassFile.Declarations> annotation, Optional<Element> declaration) {

    /** Returns the class whose annotations count. */
    private Optional<ClassOutline> annotatedClass() {
        return hierarchy.stream().findFirst().filter(any -> annotated);
    }

    private Stream<String> declared(String element) {
        return declaration.stream().flatMap(bean -> XmlDocuments.texts(bean, element).stream());
    }

    /** Returns the listener interface of a message-driven bean, if its classes show one other than that of JMS. */
    Optional<String> otherListener(ClassIndex classes) {
        Optional<String> named = annotation.map(ClassFile.Declarations::listener)
                .filter(one -> !one.isEmpty() && !one.equals(Object.class.getName()));
        if (named.isPresent()) {
            return named.filter(one -> !isJms(one, classes));
        } else if (annotatedClass().filter(own -> !isJms(own.name(), classes)).isEmpty()
                || !hierarchy.get(hierarchy.size() - 1).superclass().equals(Object.class.getName())) {
            return Optional.empty(); // a superclass that was not read may be a JMS listener
        }
        return hierarchy.stream().flatMap(own -> businessInterfaces(own).stream()).findFirst();
    }

    private boolean isJms(String className, ClassIndex classes) {
        return classes.withSupertypes(module, List.of(className)).stream()
                .anyMatch(one -> one.endsWith(".jms.MessageListener"));
    }

    private static List<String> businessInterfaces(ClassOutline type) {
        return type.interfaces().stream()
                .filter(one -> !one.matches("java\\.io\\..*|(javax|jakarta)\\.ejb\\..*")).toList();
    }

    boolean managesTransactions() {
        return declared("transaction-type").findFirst().map("Bean"::equals)
                .orElse(annotatedClass().filter(ClassOutline::beanManaged).isPresent());
    }

    /** Returns the classes whose {@code @TransactionAttribute} a server applies to this bean. */
    Stream<ClassOutline> attributedClasses() {
        return hierarchy.stream().filter(type -> annotated && type.hasTransactionAttributes());
    }

    /** Returns the global name that Payara gives a remote bean: its mapped name, or that of its only remote view. */
    Optional<String> payaraName(ClassIndex classes) {
        List<String> views = Stream.of(declared("home|business-remote"),
                annotatedClass().flatMap(ClassOutline::remoteHome).stream(),
                annotatedClass().stream().flatMap(type -> remoteInterfaces(type, classes)))
                .flatMap(names -> names).distinct().toList();
        return views.isEmpty() ? Optional.empty()
                : Stream.concat(declared("mapped-name"), annotation.map(ClassFile.Declarations::mappedName).stream())
                        .filter(mapped -> !mapped.isEmpty()).findFirst()
                        .or(() -> views.size() == 1 ? Optional.of(views.get(0)) : Optional.empty());
    }

    private Stream<String> remoteInterfaces(ClassOutline type, ClassIndex classes) {
        List<String> business = businessInterfaces(type);
        return Stream.concat(type.remote().map(listed -> listed.isEmpty() ? business : listed).stream()
                .flatMap(List::stream), business.stream()
                .filter(one -> classes.find(module, one).flatMap(ClassOutline::remote).isPresent()));
    }
}
