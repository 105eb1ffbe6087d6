// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The streams and environment of a command. */
record Terminal(InputStream in, PrintStream out, PrintStream err, Map<String, String> environment) {

    static Terminal system() {
        return new Terminal(System.in, System.out, System.err, System.getenv());
    }

    CommandResult usageError(String message) {
        err.println(HandlerMessage.USAGE.line(message + " (see --help)"));
        return CommandResult.USAGE;
    }

    /** Runs a command as a program of its own, and returns the exit code of such a program. */
    int runStandalone(CommandLine line, String... arguments) {
        line.setExpandAtFiles(false);
        try {
            List<CommandLine> chain = line.parseArgs(arguments).asCommandLineList();
            for (CommandLine command : chain) {
                if (command.isUsageHelpRequested()) {
                    command.usage(out);
                    return CommandResult.DONE.standaloneCode();
                } else if (command.isVersionHelpRequested()) {
                    command.printVersionHelp(out);
                    return CommandResult.DONE.standaloneCode();
                }
            }
            return (chain.get(chain.size() - 1).getCommand() instanceof MqCommand command ? command.execute(this)
                    : usageError("a command is required")).standaloneCode();
        } catch (UnmatchedArgumentException e) {
            // only the first word, because the next may be a password
            return usageError((e.isUnknownOption() ? "there is no option " : "unexpected argument ")
                    + e.getUnmatched().get(0).replaceFirst("=.*", "")).standaloneCode();
        } catch (ParameterException e) {
            return usageError(e.getMessage()).standaloneCode();
        }
    }
}
