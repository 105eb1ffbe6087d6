// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Stands in for a command that cannot run without IBM's client. */
final class MissingClientCommand implements Callable<Integer> {
    private static final String REMEDY = "needs IBM's client: run 'backstop install-client JAR' first";

    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);

    static CommandLine named(String name) {
        CommandSpec spec = new MissingClientCommand().spec.name(name).mixinStandardHelpOptions(true);
        spec.usageMessage().description("Not available, as it " + REMEDY + ".");
        return new CommandLine(spec).setUnmatchedArgumentsAllowed(true);
    }

    @Override
    public Integer call() {
        spec.commandLine().getErr().println("backstop " + spec.name() + " " + REMEDY);
        return 1;
    }
}
