// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.server.ChildProcess;
import io.github.backstop.description.server.ChildProcess.Result;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerLocation;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The files and scripts of one WildFly installation, with its server in the directory standalone. */
final class WildFlyHome {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 250;
    /** The server's variables can be in its configuration, and its JAVA_HOME is the right one. */
    private static final String LOAD_SETTINGS = "DIRNAME=$JBOSS_HOME/bin; [ ! -r \"$DIRNAME/standalone.conf\" ] "
            + "|| . \"$DIRNAME/standalone.conf\" > /dev/null; ";
    private static final String QUICK_JVM = "-XX:TieredStopAtLevel=1";

    private final Path home;
    private final Path base;
    private final Map<String, String> environment;

    WildFlyHome(ServerLocation location) throws RefusedException {
        Path given = location.directory()
                .or(() -> Optional.ofNullable(location.environment().get("JBOSS_HOME")).map(Path::of))
                .orElseThrow(() -> new RefusedException("Name WildFly's directory, or set JBOSS_HOME."))
                .toAbsolutePath().normalize();
        home = given.endsWith("standalone") && !Files.exists(given.resolve("bin")) ? given.getParent() : given;
        base = home.resolve("standalone");
        if (!Files.isRegularFile(home.resolve("bin/standalone.sh")) || !Files.isDirectory(configurations())) {
            throw new RefusedException(home + " is not WildFly's directory, which has bin/standalone.sh and "
                    + "standalone/configuration.");
        }
        environment = new HashMap<>(location.environment());
        environment.put("JBOSS_HOME", home.toString());
        // They would start another server than the one that is read here.
        List.of("JBOSS_BASE_DIR", "JBOSS_CONFIG_DIR", "RUN_CONF").forEach(environment::remove);
    }

    Path base() {
        return base;
    }

    Path configurations() {
        return base.resolve("configuration");
    }

    Path settings() {
        return home.resolve("bin/standalone.conf");
    }

    Path modules() {
        return home.resolve("modules");
    }

    Path log() {
        return base.resolve("log/console.log");
    }

    /** Returns a file beside the record of the installations. */
    Path privateFile(String name) {
        return base.resolve("backstop-install").resolve(name);
    }

    /** Returns the value that the server would have at its next start; null if it is not set. */
    String variable(String name) throws IOException, InterruptedException, RefusedException {
        if (!name.matches("[A-Za-z_]\\w*")) {
            return null;
        }
        String marker = "\nvalue=";
        String print = "printf '" + marker + "%s' \"$" + name + "\"";
        String output = ChildProcess.run(List.of("sh", "-c", LOAD_SETTINGS + print), environment, home)
                .orRefuse(settings() + " has an error");
        String value = output.substring(output.indexOf(marker) + marker.length());
        return value.isEmpty() ? null : value;
    }

    /** Runs jboss-cli.sh, which ends at the first command that fails. */
    Result run(List<String> options, List<String> commands) throws IOException, InterruptedException {
        Path script = script();
        PrivateFiles.directory(script.getParent());
        PrivateFiles.write(script, String.join("\n", commands) + "\n");
        try {
            List<String> words = new ArrayList<>(List.of("sh", "-c", LOAD_SETTINGS + "export JAVA JAVA_HOME JAVA_OPTS="
                    + QUICK_JVM + "; exec sh \"$DIRNAME/jboss-cli.sh\" \"$@\"", "sh", "--file=" + script));
            words.addAll(options);
            Result result = ChildProcess.run(words, environment, home);
            // Java warns of the old methods that WildFly calls.
            return new Result(result.exitCode(), result.output().replaceAll("(?m)^WARNING: .*\\R", ""));
        } finally {
            Files.deleteIfExists(script);
        }
    }

    private Path script() {
        return privateFile("commands.cli");
    }

    /** The command line of an installation that was killed goes on, and may still be changing the server. */
    void awaitEarlierCommands() throws InterruptedException, RefusedException {
        if (Files.exists(script())) {
            await(() -> ProcessHandle.allProcesses().noneMatch(process ->
                    WildFlyProcess.words(process).contains("--file=" + script())),
                    "An earlier jboss-cli.sh does not end.");
        }
    }

    /** Returns standalone.sh, which outlives this command, its terminal and a Ctrl+C. */
    ProcessHandle start(Launch launch) throws IOException {
        Files.createDirectories(log().getParent());
        Files.write(log(), new byte[0]);
        List<String> words = new ArrayList<>(List.of("sh", "-c", "trap '' HUP INT; exec sh \"$@\"", "sh",
                home.resolve("bin/standalone.sh").toString()));
        words.addAll(launch.options());
        ProcessBuilder builder = new ProcessBuilder(words).redirectInput(new File("/dev/null"))
                .directory((Files.isDirectory(launch.directory()) ? launch.directory() : home).toFile())
                .redirectErrorStream(true).redirectOutput(Redirect.appendTo(log().toFile()));
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.start().toHandle();
    }

    /**
     * Waits for the end of a boot that began at that time or later.
     *
     * @return whether every service has started
     */
    boolean awaitBoot(Instant since, ProcessHandle process) throws InterruptedException, RefusedException {
        String logs = " See " + log().getParent() + ".";
        await(() -> bootResult(since).isPresent() || !WildFlyProcess.runs(process), "WildFly does not start." + logs);
        Optional<String> result = bootResult(since).filter(any -> WildFlyProcess.runs(process));
        return result.orElseThrow(() -> new RefusedException("WildFly has ended during its start." + logs))
                .equals("success");
    }

    /** WildFly writes the result and the time of each boot into a file, which a kill leaves behind. */
    private Optional<String> bootResult(Instant since) {
        try {
            String[] marker = Files.readString(base.resolve("tmp/startup-marker")).strip().split(":", 2);
            return marker.length == 2 && Long.parseLong(marker[1]) >= since.toEpochMilli() ? Optional.of(marker[0])
                    : Optional.empty();
        } catch (IOException | NumberFormatException notYet) {
            return Optional.empty();
        }
    }

    static void await(BooleanSupplier condition, String failure) throws InterruptedException, RefusedException {
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new RefusedException(failure);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
