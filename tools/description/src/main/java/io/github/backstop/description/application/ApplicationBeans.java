// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What follows from all the beans of an application together, since they can share classes. */
public final class ApplicationBeans {
    /** A remote bean, with the global JNDI name that Payara gives it. */
    public record RemoteBean(String name, Path file, String payaraName) { }

    private final Set<Path> withUnusedAttributes;
    private final List<RemoteBean> remote = new ArrayList<>();
    private final Map<String, Map<String, String>> otherListeners = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();

    ApplicationBeans(List<EnterpriseBean> beans, ClassIndex classes) {
        Set<Path> needed = beans.stream().filter(bean -> !bean.managesTransactions())
                .flatMap(EnterpriseBean::attributedClasses).map(ClassOutline::file).collect(Collectors.toSet());
        withUnusedAttributes = beans.stream().flatMap(EnterpriseBean::attributedClasses).map(ClassOutline::file)
                .filter(file -> !needed.contains(file)).collect(Collectors.toSet());
        for (EnterpriseBean bean : beans) {
            String name = ClassFile.oneLine(bean.name());
            bean.attributedClasses().filter(type -> bean.managesTransactions() && needed.contains(type.file()))
                    .forEach(type -> changes.add(new Change(Set.of(TargetServer.PAYARA), type.file(), "has a "
                            + "@TransactionAttribute, which Payara refuses for " + name + ", a bean that manages its "
                            + "own transactions. Move it to the other beans that use this class")));
            bean.hierarchy().stream().findFirst().ifPresent(type -> {
                bean.payaraName(classes).ifPresent(global ->
                        remote.add(new RemoteBean(name, type.file(), ClassFile.oneLine(global))));
                if (bean.type().equals("message-driven")) {
                    constructor(bean.module(), type, classes);
                    bean.otherListener(classes).map(ClassFile::oneLine).ifPresent(listener ->
                            otherListeners.computeIfAbsent(bean.module(), key -> new TreeMap<>()).put(name, listener));
                }
            });
        }
    }

    private void constructor(String module, ClassOutline type, ClassIndex classes) {
        classes.environmentUserInConstructor(module, type.name()).ifPresent(user -> changes.add(
                new Change(Set.of(TargetServer.WILDFLY), type.file(), "looks up java:comp/env in its constructor"
                        + (user.equals(type) ? "" : " (through " + ClassFile.oneLine(user.name()) + ")")
                        + ", which WildFly also calls without that context. Move the lookup to ejbCreate or a "
                        + "@PostConstruct method")));
    }

    /** Returns whether only beans that manage their own transactions get the attributes of this class. */
    boolean hasUnusedAttributes(Path classFile) {
        return withUnusedAttributes.contains(classFile);
    }

    /** Returns the listener interfaces other than that of JMS, by module and bean. */
    Map<String, Map<String, String>> otherListeners() {
        return otherListeners;
    }

    List<RemoteBean> remote() {
        return remote;
    }

    List<Change> changes() {
        return changes;
    }
}
