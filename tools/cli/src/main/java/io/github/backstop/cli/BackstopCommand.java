// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.Console;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Map;

/** {@code java -jar backstop-cli.jar --user alice stop LP.ORDERS}: the console's API from a command line. */
public final class BackstopCommand {

    static final String NAME = "backstop-cli";

    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;
    private final Console prompt;

    BackstopCommand(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment,
            Console prompt) {
        this.in = in;
        this.out = out;
        this.err = err;
        this.environment = environment;
        this.prompt = prompt;
    }

    /** Ends the JVM with one of the exit codes that its usage names. */
    public static void main(String[] arguments) throws InterruptedException {
        System.exit(run(arguments, System.out, System.err));
    }

    /** As {@link #main}, but returns the exit code. */
    public static int run(String[] arguments, PrintStream out, PrintStream err) throws InterruptedException {
        return new BackstopCommand(System.in, out, err, System.getenv(), System.console()).run(arguments).number();
    }

    ExitCode run(String... arguments) {
        int code = new CommandTree(NAME, in, environment, prompt).execute(out, err, arguments);
        return Arrays.stream(ExitCode.values()).filter(known -> known.number() == code).findFirst().orElseThrow();
    }
}
