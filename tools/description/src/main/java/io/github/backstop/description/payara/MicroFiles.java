// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints Payara's objects for Payara Micro: a file of options for {@code java}, and the two files that it names. */
public final class MicroFiles {
    private static final String OPTIONS = "micro.args";
    private static final String PRE_BOOT = "micro-preboot.asadmin";
    private static final String POST_BOOT = "micro.asadmin";
    private static final String CONFIG = "set configs.config.server-config.";

    private MicroFiles() { }

    /** Returns their texts by name. */
    public static Map<String, String> of(Installation plan) {
        List<ServerObject> objects = PayaraObjects.of(plan);
        List<List<String>> commands = objects.stream().flatMap(MicroFiles::commands).toList();
        Optional<List<String>> unreadable = commands.stream().filter(words -> !canBeRead(words)).findFirst();
        if (unreadable.isPresent()) {
            String refusal = "# Micro cannot read a name with a space, or a value with a quote or a line break, as in "
                    + Quoting.line(unreadable.get().get(unreadable.get().size() - 1)) + "\n";
            return Map.of(OPTIONS, refusal, PRE_BOOT, refusal, POST_BOOT, refusal);
        }
        return Map.of(OPTIONS, options(objects), PRE_BOOT, preBoot(objects), POST_BOOT,
                commands.stream().map(MicroFiles::line).collect(Collectors.joining()));
    }

    private static Stream<List<String>> commands(ServerObject object) {
        Stream<List<String>> resources = AsadminCommands.resources(List.of(object)).stream();
        return switch (object.kind()) {
            case DRIVER -> Stream.empty();
            case ADAPTER -> Stream.concat(resources, Stream.of(List.of("deploy", "backstop.rar")));
            case CONSOLE -> Stream.of(List.of("deploy", "--contextroot", "backstop", "backstop-console.war"));
            case APPLICATION -> Stream.of(List.of("deploy", "apps/" + object.name()));
            default -> resources;
        };
    }

    /** Micro ends a quoted word at any quote, and has no escape for one. */
    private static boolean canBeRead(List<String> words) {
        return words.get(words.size() - 1).matches("\\S+")
                && words.stream().allMatch(word -> word.matches("[^\"'\\p{Cc}]*[^\"'\\p{Cc}\\\\]"));
    }

    private static String line(List<String> words) {
        return String.join(" ", words).replaceFirst(" --property (.*) (?=\\S+$)", " --property '$1' ") + "\n";
    }

    private static String preBoot(List<ServerObject> objects) {
        return """
                # Micro would listen on every address, and starts Hazelcast even with --nocluster.
                %1$snetwork-config.network-listeners.network-listener.http-listener.address=127.0.0.1
                %1$shazelcast-config-specific-configuration.enabled=false
                # The node id. Give each server its own XA_NAME, and never change it.
                %1$stransaction-service.property.%2$s=%3$s
                """.formatted(CONFIG, Settings.NODE_ID, References.to("XA_NAME"))
                + AsadminCommands.configuration(objects).map(one -> CONFIG + one + "\n").collect(Collectors.joining());
    }

    private static String options(List<ServerObject> objects) {
        List<String> lines = new ArrayList<>(List.of("# Starts Payara Micro; see docs/reference/payara.md.",
                "-Dh2.bindAddress=127.0.0.1", "# With several start-up threads, Micro 7 can deadlock while it boots.",
                "-Dorg.glassfish.startupThreadPolicy=USE_NO_THREADS"));
        for (ServerObject object : objects) {
            Settings.jvmOptionName(object).or(() -> Settings.systemPropertyName(object))
                    .ifPresent(name -> lines.add(quoted("-D" + name + "=" + Settings.value(object))));
        }
        lines.addAll(List.of("-jar payara-micro.jar", "--nocluster", "--disablephonehome",
                "# The transaction log and Backstop's state. Recovery after a crash needs this directory.",
                "--rootdir ../micro-production", "--prebootcommandfile " + PRE_BOOT,
                "--postbootcommandfile " + POST_BOOT));
        String drivers = objects.stream().filter(object -> object.kind() == Kind.DRIVER)
                .map(driver -> "drivers/" + driver.name()).collect(Collectors.joining(":"));
        if (!drivers.isEmpty()) {
            lines.add("--addlibs " + quoted(drivers));
        }
        return String.join("\n", lines) + "\n";
    }

    /** Returns one word of an argument file of {@code java}. */
    private static String quoted(String word) {
        return word.matches("[\\w./:=-]+") ? word : Quoting.cli(word).replace("\n", "\\n").replace("\r", "\\r");
    }
}
