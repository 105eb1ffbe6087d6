// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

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
        List<String> business = type.interfaces().stream()
                .filter(one -> !one.matches("java\\.io\\..*|(javax|jakarta)\\.ejb\\..*")).toList();
        return Stream.concat(type.remote().map(listed -> listed.isEmpty() ? business : listed).stream()
                .flatMap(List::stream), business.stream()
                .filter(one -> classes.find(module, one).flatMap(ClassOutline::remote).isPresent()));
    }
}
