// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import picocli.CommandLine;

/** {@code java -jar backstop-dead-letter-handler-program.jar [queue [queue manager]] < rules}: runmqdlq (C-31). */
public final class Main {
    static final int DONE = 0;
    static final int USAGE = 1;
    static final int RULES = 2;
    static final int FAILED = 3;

    private static final String EXIT_CODES =
            "%nExit codes: 0 done, 1 wrong command line, 2 rules refused, 3 queue manager or connection failed.";

    private final Terminal terminal;

    Main(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment) {
        terminal = new Terminal(in, out, err, environment);
    }

    /** Ends the JVM with one of the exit codes that its usage names. */
    public static void main(String[] arguments) {
        ClientLocale.useEnglishCaseRules();
        System.exit(new Main(System.in, System.out, System.err, System.getenv()).run(arguments));
    }

    int run(String... arguments) {
        CommandLine line = new CommandLine(new HandleCommand()).setCommandName("backstop-dead-letter-handler");
        line.getCommandSpec().usageMessage().footer(EXIT_CODES);
        return terminal.runStandalone(line, arguments);
    }
}
