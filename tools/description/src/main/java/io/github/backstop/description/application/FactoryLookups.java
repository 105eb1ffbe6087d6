// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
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
    private final Set<String> archivesWithLookups = new HashSet<>();
    private final Set<String> archivesWithOwnFactory = new HashSet<>();

    void add(Path file, String prefix, String entry, byte[] bytes) {
        if (BACKSTOP.matcher(entry).matches()) {
            return;
        }
        String all = FileText.of(entry, bytes);
        boolean code = entry.endsWith(".class");
        String text = code ? all : ApiUsage.withoutComments(all);
        if (text.contains("jms") && (code ? USE : SPRING_BEAN).matcher(text).find()) {
            users.putIfAbsent(prefix, file);
        }
        if (!archivesWithLookups.contains(prefix) && LOOKUP.matcher(text).find()) {
            archivesWithLookups.add(prefix);
        }
        boolean namesProvider = text.contains("Factory") && PROVIDERS_OWN.matcher(text).find();
        // code may only cast what it has looked up
        if (namesProvider && (!code || MethodCalls.anyMatch(entry, bytes, CREATION))) {
            archivesWithOwnFactory.add(prefix);
        }
    }

    /** Returns the first such file, as if the given modules were not there. */
    Optional<Path> firstOutside(Set<String> modules) {
        List<String> ignored = modules.stream().map(module -> module + "/").toList();
        boolean looksUp = !ignored.containsAll(archivesWithLookups);
        boolean createsItsOwn = !ignored.containsAll(archivesWithOwnFactory);
        if (!looksUp || createsItsOwn) {
            return Optional.empty();
        }
        return users.keySet().stream().filter(prefix -> !ignored.contains(prefix)).findFirst().map(users::get);
    }
}
