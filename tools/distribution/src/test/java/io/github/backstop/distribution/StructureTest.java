// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Keeps the tree in architecture.md. It reads sources, because a class file hides where constants came from. */
class StructureTest {
    private static final Path PROJECT = Path.of("../..");
    private static final String SOURCES = "src/main/java/io/github/backstop";
    private static final Pattern USE =
            Pattern.compile("(?m)^import (?:static )?io\\.github\\.backstop\\.([a-z0-9.]+)\\.[A-Z]");
    /** What each module may use, and through those whatever they may use. */
    private static final String DIRECTIONS = """
            mq-formats
            common               mq-formats
            platform             common
            listener-port        platform
            mq-connector         platform
            jdbc                 platform
            postgresql           jdbc
            port-runtime         listener-port
            fleet                listener-port
            jms-requeue          listener-port
            dead-letter-handler  listener-port mq-connector
            rar-overlay          port-runtime dead-letter-handler jms-requeue
            console              fleet dead-letter-handler
            ejb-module           jms-requeue
            spring-boot-starter  rar-overlay
            spring-boot-fleet    fleet
            queue-manager        mq-formats
            queue-manager-junit5 queue-manager
            reports              mq-formats
            cli                  mq-formats
            description          rar-overlay
            migration            description
            rar-builder          rar-overlay
            command              cli migration rar-builder queue-manager
            javax-edition
            distribution         command
            """;

    private static final Map<String, Path> DIRECTORIES = new TreeMap<>();
    private static final Map<String, String> MODULES = new TreeMap<>();
    private static final Map<String, Set<String>> USES = new TreeMap<>();

    @BeforeAll
    static void readThePackages() throws IOException {
        List<Path> modules = new ArrayList<>();
        for (String group : List.of("", "libraries", "spring", "tools")) {
            try (Stream<Path> children = Files.list(PROJECT.resolve(group))) {
                children.filter(child -> Files.exists(child.resolve(SOURCES)) && !child.endsWith("bench"))
                        .forEach(modules::add);
            }
        }
        for (Path module : modules) {
            try (Stream<Path> files = Files.walk(module.resolve(SOURCES))) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    read(module, file);
                }
            }
        }
        assertThat(USES.get("ra")).contains("ra.config", "runtime");
    }

    @Test
    void aModuleUsesOnlyThoseBelowIt() {
        Map<String, Set<String>> allowed = new HashMap<>();
        DIRECTIONS.lines().map(line -> List.of(line.split(" +"))).forEach(row -> {
            Set<String> below = new TreeSet<>(row);
            row.stream().skip(1).map(allowed::get).forEach(below::addAll);
            allowed.put(row.get(0), below);
        });
        assertThat(allowed.keySet()).hasSameElementsAs(MODULES.values());

        assertThat(USES).allSatisfy((user, used) -> assertThat(used).as("what %s uses", user)
                .allMatch(one -> allowed.get(MODULES.get(user)).contains(MODULES.get(one))));
    }

    @Test
    void packagesOutsideTheQueueManagerFormNoCycle() {
        Map<String, Set<String>> left = new TreeMap<>();
        outsideTheQueueManager().forEach(name -> left.put(name, new TreeSet<>(USES.get(name))));

        // A package is in no cycle if it uses none of the remaining ones, or none of them uses it.
        int before;
        do {
            before = left.size();
            left.values().forEach(used -> used.retainAll(left.keySet()));
            left.values().removeIf(Set::isEmpty);
            left.keySet().retainAll(left.values().stream().flatMap(Set::stream).toList());
        } while (left.size() < before);

        assertThat(left).as("packages in a cycle, and what they use").isEmpty();
    }

    @Test
    void eachPackageSaysItsJob() {
        assertThat(DIRECTORIES.values()).allMatch(directory -> Files.exists(directory.resolve("package-info.java")));
    }

    private static List<String> outsideTheQueueManager() {
        return MODULES.keySet().stream().filter(name -> !MODULES.get(name).equals("queue-manager")).toList();
    }

    private static void read(Path module, Path file) throws IOException {
        String name = module.resolve(SOURCES).relativize(file.getParent()).toString().replace(File.separatorChar, '.');
        DIRECTORIES.put(name, file.getParent());
        assertThat(MODULES.computeIfAbsent(name, unknown -> module.getFileName().toString()))
                .as("the only module of %s", name).isEqualTo(module.getFileName().toString());
        USE.matcher(Files.readString(file)).results().map(use -> use.group(1)).filter(used -> !used.equals(name))
                .forEach(USES.computeIfAbsent(name, unknown -> new TreeSet<>())::add);
    }
}
