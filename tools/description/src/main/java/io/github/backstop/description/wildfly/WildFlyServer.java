// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.server.ChildProcess.Result;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A server as it is at one moment: its process, how it would be started, and its configuration. */
final class WildFlyServer {
    private static final String DEFAULT_NODE_ID = "1";
    private static final String CONNECT_MILLIS = "300000";
    /** The system counts a process's start from its own boot, in whole seconds. */
    private static final Duration START_ERROR = Duration.ofSeconds(2);

    private final WildFlyHome home;
    private final Optional<WildFlyProcess> process;
    /** Empty if the server is stopped, and no installation has started it. */
    private final Optional<Launch> last;
    /** The one that the server had then. It can come from an environment that this command does not have. */
    private final String lastNodeId;
    private final Launch next;
    private final boolean told;
    private final Configuration configuration;

    /** @param given the user's options for standalone.sh; without any, the server keeps those that it had */
    WildFlyServer(WildFlyHome home, List<String> given) throws IOException, InterruptedException, RefusedException {
        this.home = home;
        home.awaitEarlierCommands();
        process = WildFlyProcess.find(home.base());
        List<String> jvmOptions = List.of(Objects.toString(home.variable("JAVA_OPTS"), "").replaceAll("[\"']", "")
                .split("\\s+"));
        List<String> remembered = Files.exists(launchFile()) ? Files.readAllLines(launchFile()) : List.of();
        boolean known = process.isEmpty() && remembered.size() >= 2;
        last = known ? Optional.of(new Launch(remembered.subList(2, remembered.size()), Path.of(remembered.get(0)),
                jvmOptions)) : process.map(WildFlyProcess::launch);
        lastNodeId = known ? remembered.get(1) : DEFAULT_NODE_ID;
        told = !given.isEmpty();
        Launch chosen = told || last.isEmpty() ? new Launch(given, Path.of("").toAbsolutePath(), jvmOptions)
                : new Launch(last.get().options(), last.get().directory(), jvmOptions);
        next = chosen.configuration().isPresent() ? chosen : new Launch(
                Stream.concat(Stream.of("-c", Launch.FULL), chosen.options().stream()).toList(), chosen.directory(),
                jvmOptions);
        Path file = home.configurations().resolve(next.configuration().orElseThrow());
        Optional<String> running = process.map(one -> one.launch().configuration().orElse("standalone.xml"));
        if (running.isPresent() && !running.equals(next.configuration())) {
            throw new RefusedException("WildFly runs with " + running.get() + ", and not with " + file.getFileName()
                    + ". Stop it first. To keep that file, which must have the messaging subsystem, add: -- -c "
                    + running.get());
        }
        configuration = Configuration.read(file);
        if (!Files.getOwner(file).getName().equals(System.getProperty("user.name"))) {
            throw new RefusedException("Run install as " + Files.getOwner(file).getName() + ", who owns " + file + ".");
        }
    }

    /** The file has the directory, the node id, and then an option on each line. */
    private Path launchFile() {
        return home.privateFile("wildfly-start.txt");
    }

    /**
     * Lets an installation that finds the server stopped start it in the same way.
     *
     * @param newProcess whether standalone.sh is about to be run again
     */
    void rememberLaunch(boolean newProcess) throws IOException, InterruptedException, RefusedException {
        Launch launch = newProcess ? next : process.orElseThrow().launch();
        PrivateFiles.directory(launchFile().getParent());
        PrivateFiles.write(launchFile(), launch.directory() + "\n" + nodeId(newProcess) + "\n"
                + String.join("\n", launch.options()) + "\n");
    }

    Optional<WildFlyProcess> process() {
        return process;
    }

    Launch next() {
        return next;
    }

    Configuration configuration() {
        return configuration;
    }

    Deployments deployments() {
        return new Deployments(configuration, home.base());
    }

    /** Returns the script that can restart the server as it runs now, unless the user asks for other options. */
    Optional<ProcessHandle> restartingScript() {
        return process.filter(running -> running.launch().options().equals(next.options()))
                .flatMap(WildFlyProcess::script);
    }

    private String resolveNow(String expression) throws IOException, InterruptedException, RefusedException {
        return process.isPresent() ? process.get().launch().resolve(expression, configuration, process.get()::variable)
                : next.resolve(expression, configuration, home::variable);
    }

    /** @param newProcess whether standalone.sh is run again */
    boolean hasDefaultNodeId(boolean newProcess) throws IOException, InterruptedException, RefusedException {
        return nodeId(newProcess).equals(DEFAULT_NODE_ID);
    }

    private String nodeId(boolean newProcess) throws IOException, InterruptedException, RefusedException {
        return newProcess ? next.resolve(configuration.nodeId(), configuration, home::variable)
                : resolveNow(configuration.nodeId());
    }

    /** Refuses a start after which recovery would not know the server's prepared transactions. */
    void requireSameNodeId() throws IOException, InterruptedException, RefusedException {
        if (last.isEmpty()) {
            if (!told && configuration.adapter(Resources.MAIN).isPresent()) {
                throw new RefusedException("WildFly is stopped, so install cannot see its start options, which may set "
                        + "the node id that its recovery needs. Start it as usual, or add its options to this command, "
                        + "as in: -- -c " + Launch.FULL + " -Djboss.tx.node.id=NAME");
            }
            return;
        }
        String present = process.isPresent() ? nodeId(false) : lastNodeId;
        if (process.isEmpty() && present.equals(DEFAULT_NODE_ID)) {
            // That installation has given the server its id.
            present = last.get().resolve(configuration.nodeId(), configuration, home::variable);
        }
        if (!present.equals(DEFAULT_NODE_ID) && !present.equals(nodeId(true))) {
            throw new RefusedException("WildFly has the node id " + present + ", which its recovery needs, and would "
                    + "start with another. Add its options to this command, as in: -- -Djboss.tx.node.id=" + present
                    + (process.isPresent() ? "" : "\nIf you have changed the id on purpose, start the server first."));
        }
    }

    URI console() throws IOException, InterruptedException, RefusedException {
        String scheme = configuration.webBinding("http").isEmpty() ? "https" : "http";
        return URI.create(scheme + "://" + address(configuration.webBinding(scheme)) + "/backstop/");
    }

    private String address(String binding) throws IOException, InterruptedException, RefusedException {
        List<String> socket = configuration.socket(binding);
        String host = resolveNow(socket.get(2));
        if (Set.of("", "0.0.0.0", "::").contains(host)) {
            host = "localhost";
        }
        try {
            int port = Integer.parseInt(resolveNow(socket.get(0))) + Integer.parseInt(resolveNow(socket.get(1)));
            return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
        } catch (NumberFormatException e) {
            throw new RefusedException("install cannot tell the port of WildFly's socket binding " + binding + ". "
                    + e.getMessage());
        }
    }

    /** Waits for a server that is still booting, because it takes no commands until then. */
    void awaitManagement() throws InterruptedException, RefusedException {
        ProcessHandle jvm = process.orElseThrow().handle();
        home.awaitBoot(jvm.info().startInstant().orElse(Instant.EPOCH).minus(START_ERROR), jvm);
    }

    /** Runs commands in the running server, and in no other that may have its port. */
    Result run(List<String> commands) throws IOException, InterruptedException, RefusedException {
        String scheme = configuration.managementBinding("http").isEmpty() ? "https" : "http";
        String address = address(configuration.managementBinding(scheme));
        List<String> lines = new ArrayList<>(List.of("if (result ~= \"" + process.orElseThrow().handle().pid()
                + "@.*\") of /core-service=platform-mbean/type=runtime:read-attribute(name=name)", "cd /", "else",
                "echo Another server listens on " + address, "/another=server:read-resource", "end-if"));
        lines.addAll(commands);
        return home.run(List.of("--connect", "--controller=remote+" + scheme + "://" + address,
                "--timeout=" + CONNECT_MILLIS), lines);
    }

    /** Runs commands on the configuration of the stopped server. */
    Result runEmbedded(List<String> commands) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        lines.add("embed-server --server-config=" + next.configuration().orElseThrow());
        lines.addAll(commands);
        lines.add("stop-embedded-server");
        return home.run(List.of(), lines);
    }
}
