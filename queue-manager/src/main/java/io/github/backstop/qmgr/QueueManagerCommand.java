// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

import io.github.backstop.formats.internal.BuildVersion;
import io.github.backstop.formats.text.TextFileException;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import io.github.backstop.qmgr.command.MqscException;
import io.github.backstop.qmgr.command.Script;
import io.github.backstop.qmgr.security.Users;
import io.github.backstop.qmgr.store.StoreException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a queue manager until the JVM is stopped. Exits with 1 if it cannot start, and 2 for a wrong argument. */
@Command(name = "qmgr", mixinStandardHelpOptions = true, sortOptions = false, abbreviateSynopsis = true,
        usageHelpWidth = 100, versionProvider = QueueManagerCommand.Version.class,
        description = "Run an embedded queue manager for development and tests, until Ctrl-C or SIGTERM.")
public final class QueueManagerCommand implements Callable<Integer> {

    private static final int FAILED = 1;
    private static final int WRONG_ARGUMENT = 2;
    private static final String STANDARD_INPUT = "standard input";
    private static final TextFormat PASSWORD = new TextFormat("a password", TextFormat.MIB, 65_536, "", false);

    @Mixin
    QueueManagerOptions options = new QueueManagerOptions();

    @Spec
    private CommandSpec spec;

    @Option(names = {"-i", "--mqsc-prompt"},
            description = "Read MQSC commands from standard input. The queue manager keeps running after END.")
    private boolean prompt;

    @Option(names = "--end-wait", paramLabel = "SECONDS",
            description = "How long to wait for clients to disconnect at shutdown, 0 to 3600. Default: 5.")
    private int endWait = 5;

    @Option(names = "--hash-password", paramLabel = "USER[:GROUP,...]",
            description = "Read a password from standard input, print a line for the users file, and exit.")
    private String userToHash;

    @Option(names = "--json",
            description = "Print each result as one line of JSON.")
    private boolean json;

    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {"Backstop " + BuildVersion.text()};
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        EmbeddedQueueManager queueManager;
        try {
            if (userToHash != null) {
                return hashPassword();
            }
            queueManager = builder().start();
        } catch (TextFileException e) {
            return fail(WRONG_ARGUMENT, e.getMessage());
        } catch (MqscException e) {
            return fail(FAILED, e.getMessage().replaceAll("(?m)^", "--mqsc "));
        } catch (IOException | UncheckedIOException | StoreException | IllegalArgumentException e) {
            return fail(FAILED, e.getMessage());
        } catch (OutOfMemoryError e) {
            return fail(FAILED, "the scripts or the store need a larger heap; raise it with -Xmx");
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(queueManager), "backstop-stop"));
        print(queueManager.name() + " listening on " + queueManager.address(),
                Map.of("name", queueManager.name(), "state", "listening", "address", queueManager.address(),
                        "port", queueManager.port(), "warnings", queueManager.scriptWarnings()));
        if (prompt) {
            prompt(queueManager);
        }
        Thread.currentThread().join();
        return 0;
    }

    private EmbeddedQueueManager.Builder builder() throws TextFileException {
        if (endWait < 0 || endWait > 3600) {
            throw wrongArgument("--end-wait " + endWait + " is not in 0..3600");
        }
        if (json && prompt) {
            throw wrongArgument("--json cannot be used with --mqsc-prompt");
        }
        try {
            return options.builder(System.getenv());
        } catch (IllegalArgumentException e) {
            if (e.getCause() instanceof TextFileException refused) {
                throw refused;
            }
            throw wrongArgument(e.getMessage());
        }
    }

    private int hashPassword() throws IOException {
        if (spec.commandLine().getParseResult().matchedOptions().size() > (json ? 2 : 1)) {
            throw wrongArgument("--hash-password cannot be used with the options of a queue manager");
        }
        try {
            String line = hashed(userToHash, new BufferedReader(TextReader.of(System.in, STANDARD_INPUT, PASSWORD)));
            print(line, Map.of("line", line));
            return 0;
        } catch (IllegalArgumentException e) {
            throw wrongArgument(e.getMessage());
        }
    }

    static String hashed(String user, BufferedReader in) throws IOException {
        String password = in.readLine();
        if (password == null || password.isEmpty()) {
            throw new IllegalArgumentException("--hash-password needs a password on the standard input");
        }
        if (!StandardCharsets.ISO_8859_1.newEncoder().canEncode(password)) {
            throw new IllegalArgumentException("IBM's client sends only one byte of each character, so nobody could "
                    + "log in with this password; use only characters of ISO 8859-1");
        }
        String[] parts = user.split(":", 2);
        return Users.line(parts[0], parts.length == 1 ? Set.of() : Set.of(parts[1].split(",", 0)), password);
    }

    private void prompt(EmbeddedQueueManager queueManager) {
        try {
            queueManager.mqscPrompt(new BufferedReader(TextReader.of(System.in, STANDARD_INPUT, Script.FORMAT)),
                    System.out);
        } catch (IOException e) {
            fail(FAILED, "the MQSC prompt has ended: " + e.getMessage());
        }
    }

    /** Clients with automatic reconnection are told to reconnect, as when IBM's container is stopped. */
    private void stop(EmbeddedQueueManager queueManager) {
        try {
            queueManager.end(endWait == 0 ? EndMode.IMMEDIATE : EndMode.QUIESCE, Duration.ofSeconds(endWait), true);
        } catch (InterruptedException e) {
            queueManager.close();
        }
        print(queueManager.name() + " stopped", Map.of("name", queueManager.name(), "state", "stopped"));
    }

    private ParameterException wrongArgument(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private int fail(int exitCode, String message) {
        spec.commandLine().getErr().println(message);
        return exitCode;
    }

    private void print(String text, Map<String, Object> fields) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(json ? new JSONObject(fields).toString() : text);
        out.flush();
    }
}
