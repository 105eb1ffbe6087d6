// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds code that expects a connection factory from its server, also where the factory's name cannot be seen. */
final class FactoryLookups {
    private static final Pattern USE = Pattern.compile("(javax|jakarta|com/ibm/mq)/jms/\\w{0,12}ConnectionFactory"
            + "|springframework/jms/(core|listener)/");
    private static final Pattern SPRING_BEAN = Pattern.compile("springframework\\.jms\\.(core|listener)\\.");
    /** An application may contain the interceptor or the console, which can run without a factory. */
    private static final Pattern BACKSTOP = Pattern.compile(
            "(WEB-INF/classes/)?io/github/backstop/(connector|console|ejb|fleet|port|ra|requeue|spring)/.*");
    private static final Pattern LOOKUP = Pattern.compile("javax/naming/|lookup|[jJ]ndi");
    private static final Pattern PROVIDERS_OWN = Pattern.compile("(com[./]ibm|org[./]apache[./](activemq|qpid))"
            + "[\\w./]{1,80}(Connection|JmsFactory)Factory");
    private static final Pattern CREATION = Pattern.compile(PROVIDERS_OWN.pattern() + "\\.(<init>|getInstance) .*");

    /** By nested archive, the first file that uses a factory. */
    private final Map<String, Path> users = new TreeMap<>();
    private boolean looksUp;
    private boolean createsItsOwn;

    void add(Path file, String prefix, String entry, byte[] bytes) {
        if (BACKSTOP.matcher(entry).matches()) {
            return;
        }
        String all = new String(bytes, StandardCharsets.ISO_8859_1);
        boolean code = entry.endsWith(".class");
        String text = code ? all : ApiUsage.withoutComments(all);
        if (text.contains("jms") && (code ? USE : SPRING_BEAN).matcher(text).find()) {
            users.putIfAbsent(prefix, file);
        }
        looksUp = looksUp || LOOKUP.matcher(text).find();
        if (text.contains("Factory") && PROVIDERS_OWN.matcher(text).find()) {
            // code may only cast what it has looked up
            createsItsOwn |= !code || MethodCalls.anyMatch(entry, bytes, CREATION);
        }
    }

    /** Returns the first such file outside the given modules. */
    Optional<Path> firstOutside(Set<String> modules) {
        if (!looksUp || createsItsOwn) {
            return Optional.empty();
        }
        Map<String, Path> others = new TreeMap<>(users);
        modules.forEach(module -> others.remove(module + "/"));
        return others.values().stream().findFirst();
    }
}
