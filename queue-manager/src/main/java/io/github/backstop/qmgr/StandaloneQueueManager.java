// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The main class of the standalone jar: runs {@link QueueManagerCommand}. */
public final class StandaloneQueueManager {

    private StandaloneQueueManager() {
    }

    public static void main(String... arguments) throws InterruptedException {
        CommandLine line = commandLine(new QueueManagerCommand());
        line.setOut(new PrintWriter(System.out, true, StandardCharsets.UTF_8)); // as JSON is, in every locale
        line.getCommandSpec().usageMessage().synopsisHeading("usage: ");
        line.setParameterExceptionHandler((wrong, all) -> {
            line.getErr().println(explain(wrong));
            line.getErr().println("--help explains the arguments");
            return CommandLine.ExitCode.USAGE;
        });
        int exitCode = line.execute(arguments);
        if (exitCode != 0) {
            System.exit(exitCode);
        }
    }

    private static CommandLine commandLine(QueueManagerCommand command) {
        return new CommandLine(command).setCommandName("java -jar backstop-queue-manager-standalone.jar")
                .setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
    }

    private static String explain(ParameterException wrong) {
        if (wrong instanceof UnmatchedArgumentException unknown) {
            return "unknown argument '" + unknown.getUnmatched().get(0) + "'";
        }
        if (wrong instanceof MissingParameterException missing
                && missing.getMissing().get(0) instanceof OptionSpec option) {
            return option.longestName() + " needs a value";
        }
        if (wrong.getArgSpec() instanceof OptionSpec option
                && (option.type() == int.class || option.type() == Integer.class)) {
            return option.longestName() + " needs a number, not '" + wrong.getValue() + "'";
        }
        return wrong.getMessage();
    }

    static EmbeddedQueueManager.Builder parse(String... arguments) {
        return parse(System.getenv(), arguments);
    }

    static EmbeddedQueueManager.Builder parse(Map<String, String> environment, String... arguments) {
        QueueManagerCommand command = new QueueManagerCommand();
        commandLine(command).parseArgs(arguments);
        return command.options.builder(environment);
    }
}
