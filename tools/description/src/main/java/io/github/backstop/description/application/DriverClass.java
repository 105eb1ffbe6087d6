// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.common.property.Spelling;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.bcel.classfile.ClassFormatException;
import org.apache.bcel.classfile.ClassParser;
import org.apache.bcel.classfile.JavaClass;
import org.apache.bcel.classfile.Method;

/** The properties of a JDBC driver's data source, read from its jars without running any of its code. */
public final class DriverClass {
    /** What the JDBC specification lists, and the URL. */
    private static final String STANDARD = "(?i)databaseName|dataSourceName|networkProtocol|password|portNumber"
            + "|roleName|serverName|user|loginTimeout|url";
    private static final String OF_EACH_POOL = "user|password";
    /** Those of Payara 6 that a description can spell. */
    private static final String OF_PAYARAS_POOL = "(?i)userName|matchConnections|associateWithThread|maxCacheSize"
            + "|lazyConnection(Association|Enlistment)|poolDataStructure|dataStructureParameters|poolWaitQueue";
    private static final Pattern SETTER = Pattern.compile("set(\\w+)\\(([ZBSIJFD]|Ljava/(lang/\\w+|util/Properties);)"
            + "\\).*");

    private final Set<String> setters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final String className;
    private final boolean read;

    public DriverClass(String className, List<Path> jars) {
        this.className = className;
        Set<String> seen = new HashSet<>();
        Optional<String> next = Optional.of(className);
        while (next.filter(name -> !name.startsWith("java.") && seen.add(name)).isPresent()) {
            String entry = next.get().replace('.', '/') + ".class";
            Optional<JavaClass> type = jars.stream().flatMap(jar -> parse(jar, entry).stream()).findFirst();
            type.stream().flatMap(one -> Stream.of(one.getMethods())).filter(Method::isPublic)
                    .map(method -> SETTER.matcher(method.getName() + method.getSignature())).filter(Matcher::matches)
                    .forEach(setter -> setters.add(setter.group(1)));
            next = type.map(JavaClass::getSuperclassName);
        }
        read = next.isPresent();
    }

    private static Optional<JavaClass> parse(Path jar, String entry) {
        try {
            return Optional.of(new ClassParser(jar.toString(), entry).parse());
        } catch (IOException | ClassFormatException absentOrDamaged) {
            return Optional.empty();
        }
    }

    /** Returns whether the jars have the class and all its superclasses, so that every property is known. */
    public boolean isRead() {
        return read;
    }

    public boolean isKnownToHave(String property) {
        return setters.contains(property) || (!read && property.matches(STANDARD));
    }

    /** Returns the servers on which nothing takes the property: neither the driver, the wrapper nor the pool. */
    private Set<TargetServer> lacking(String property, boolean xa) {
        Set<TargetServer> servers = EnumSet.noneOf(TargetServer.class);
        if (read && !isKnownToHave(property)) {
            TargetServer.ALL.stream().filter(server -> !takes(server, property, xa)).forEach(servers::add);
        }
        return servers;
    }

    private boolean takes(TargetServer server, String property, boolean xa) {
        if (passesAllToTheDriver(server, xa)) {
            return false;
        }
        boolean ofWrapper = xa && XaWrapper.of(className, server).isPresent() && property.equals("stateDirectory");
        return ofWrapper || property.matches(OF_EACH_POOL)
                || (server == TargetServer.PAYARA && property.matches(OF_PAYARAS_POOL));
    }

    private boolean passesAllToTheDriver(TargetServer server, boolean xa) {
        return xa && XaWrapper.of(className, server).equals(Optional.of(XaWrapper.ANY));
    }

    /** Returns why one of these servers would ignore the property, or refuse each connection for it. */
    public Optional<String> objection(String property, boolean xa, Set<TargetServer> servers) {
        Set<TargetServer> lacking = lacking(property, xa);
        if (Collections.disjoint(lacking, servers)) {
            return Optional.empty();
        }
        String subject = "the driver has no property " + property;
        if (property.matches(OF_PAYARAS_POOL) && !lacking.contains(TargetServer.PAYARA)) {
            return Optional.of(subject + ", and only Payara takes it. Remove it, or name that server");
        }
        String hint = Spelling.hint(property,
                setters.stream().map(name -> Character.toLowerCase(name.charAt(0)) + name.substring(1)).toList());
        return Optional.of(subject + (hint.isEmpty() ? ". Remove it, or put it into the driver's URL" : hint));
    }

    /** Returns a change for each property that nothing takes, for the servers that then refuse its connections. */
    public List<Change> refusals(String jndiName, boolean xa, Set<String> properties, Path file) {
        List<Change> refusals = new ArrayList<>();
        for (String name : properties) {
            Set<TargetServer> refusing = lacking(name, xa);
            refusing.removeIf(server -> server != TargetServer.WILDFLY && !passesAllToTheDriver(server, xa));
            if (!refusing.isEmpty()) {
                refusals.add(new Change(refusing, file, "gives " + jndiName + " the property " + name
                        + ", which its driver lacks. Remove it").whenCalled());
            }
        }
        return refusals;
    }
}
