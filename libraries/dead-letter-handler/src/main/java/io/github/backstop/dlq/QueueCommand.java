// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** {@code java -cp backstop-dead-letter-handler-program.jar io.github.backstop.dlq.QueueCommand browse DLQ}. */
public final class QueueCommand {
    static final int DONE = 0;
    static final int USAGE = 1;
    static final int REFUSED = 2;
    static final int FAILED = 3;

    private static final String EXIT_CODES =
            "%nExit codes: 0 done, 1 wrong command line, 2 message refused, 3 queue manager or connection failed.";

    private final Terminal terminal;

    QueueCommand(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment) {
        terminal = new Terminal(in, out, err, environment);
    }

    /** Ends the JVM with one of the exit codes that its usage names. */
    public static void main(String[] arguments) {
        ClientLocale.useEnglishCaseRules();
        System.exit(new QueueCommand(System.in, System.out, System.err, System.getenv()).run(arguments));
    }

    int run(String... arguments) {
        CommandLine line = new CommandLine(new DlqCommand()).setCommandName("QueueCommand");
        line.getCommandSpec().usageMessage().footer(EXIT_CODES);
        return terminal.runStandalone(line, commandFirst(arguments));
    }

    /** This program also accepts options, each with its value, before the command. */
    private static String[] commandFirst(String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        int at = 0;
        while (at < words.size() && words.get(at).startsWith("--")) {
            at += words.get(at).matches("--(json|help|version|.*=.*)") ? 1 : 2;
        }
        if (at < words.size()) {
            words.add(0, words.remove(at));
        }
        return words.toArray(String[]::new);
    }
}
