// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The migration spells global JNDI names as WebSphere does, without WildFly's {@code java:} prefixes. */
public final class JndiNames {

    public static final String DEFAULT_FACTORY = "java:comp/DefaultJMSConnectionFactory";
    public static final String PAYARA_DEFAULT_FACTORY = "jms/__defaultConnectionFactory";
    /** The factory that the scripts for an archive alone create, for the user to make it the server's default. */
    public static final String SPARE_FACTORY = "jms/defaultFactory";

    private static final Set<String> OF_PAYARA = Set.of(PAYARA_DEFAULT_FACTORY, "jdbc/__default", "jdbc/__TimerPool");

    private JndiNames() { }

    /** Returns the name under which a server's script creates a resource. It differs if the server would refuse it. */
    public static String allowedOn(TargetServer server, String name) {
        boolean refused = switch (server) {
            case PAYARA -> name.contains(":") || OF_PAYARA.contains(name);
            case WILDFLY -> isOfOneApplication(name);
            case LIBERTY -> false; // it has no script that one name could stop
        };
        return refused ? "migrated/" + name.replace(':', '_') : name;
    }

    public static boolean isOfOneApplication(String name) {
        return name.matches("java:(comp|module|app)/.*");
    }

    /** Returns whether the name is in one of the platform's name spaces. */
    public static boolean isScoped(String name) {
        return name.matches("java:(comp|module|app|global)/.*");
    }

    /** Returns whether the name is in a name space that only WildFly has, such as java:jboss. */
    public static boolean isOfWildFly(String name) {
        return !plain(name).equals(name);
    }

    public static String plain(String name) {
        return name.replaceFirst("^java:(?!(comp|module|app|global)(/|$))/?", "");
    }

    /**
     * Returns a bean's activation properties with plain global names.
     *
     * @param references gives the resource that a name in the bean's environment is bound to
     */
    public static Map<String, String> inActivation(Map<String, String> properties, UnaryOperator<String> references) {
        Map<String, String> all = new LinkedHashMap<>(properties);
        if (all.getOrDefault("destination", "").startsWith("java:")) {
            all.put("useJNDI", "true"); // no queue has such a name
        }
        Stream.of("destination", "destinationLookup", "connectionFactoryLookup").forEach(property ->
                all.computeIfPresent(property, (key, name) ->
                        plain(inEnvironment(name).equals(name) ? name : references.apply(inEnvironment(name)))));
        return all;
    }

    /** Returns whether the server's configuration defines the name, and not the platform or an application. */
    public static boolean isGlobal(String name) {
        return !name.isEmpty() && !isScoped(name);
    }

    public static String inEnvironment(String name) {
        return name.replaceFirst("^java:comp/env/", "");
    }
}
