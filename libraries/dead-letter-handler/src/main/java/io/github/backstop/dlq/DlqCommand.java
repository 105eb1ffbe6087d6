// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import io.github.backstop.formats.internal.BuildVersion;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code backstop dlq}. */
@Command(name = "dlq", mixinStandardHelpOptions = true, versionProvider = DlqCommand.Version.class,
        description = "Work with dead-letter and backout queues, connecting directly to the queue manager.",
        subcommands = {HandleCommand.class, MessageCommands.Browse.class, MessageCommands.Export.class,
            MessageCommands.Import.class, MessageCommands.Copy.class, MessageCommands.Move.class,
            MessageCommands.Delete.class})
public final class DlqCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    private final Supplier<Departures> departures;

    /** @param departures is asked once by a command that takes messages off a queue */
    public DlqCommand(Supplier<Departures> departures) {
        this.departures = departures;
    }

    Departures departures() {
        return departures.get();
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Missing command");
    }

    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Backstop " + BuildVersion.text()};
        }
    }
}
