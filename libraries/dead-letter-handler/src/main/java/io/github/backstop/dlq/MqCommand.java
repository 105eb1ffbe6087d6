// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.rules.InvalidRulesException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** A command that connects to a queue manager, and reports each failure in one line. */
@Command(mixinStandardHelpOptions = true, versionProvider = DlqCommand.Version.class, abbreviateSynopsis = true)
abstract class MqCommand implements Callable<Integer> {
    static final String HISTORY = "%nTo add this to the histories of failed messages, set BACKSTOP_USER and "
            + "BACKSTOP_PASSWORD_FILE for the console, and BACKSTOP_URL if it is not the default.";

    @Mixin
    private MqConnectionOptions connection;

    @ParentCommand
    private DlqCommand parent;

    /** What a command does while it is connected. */
    interface Work {
        CommandResult run(MQQueueManager manager) throws MQException, IOException;
    }

    /** Checks the command's input before anything connects. It may add to the connection's properties. */
    abstract Work prepare(Terminal terminal, Map<String, String> properties) throws IOException, InvalidRulesException;

    final Departures departures() {
        return parent.departures();
    }

    @Override
    public final Integer call() {
        return execute(Terminal.system()).code();
    }

    final CommandResult execute(Terminal terminal) {
        MQException.log = null; // the client would print each failure a second time
        try {
            Map<String, String> properties = connection.properties(terminal.environment());
            properties.putIfAbsent(ConnectionProperties.APPLICATION_NAME.name(), "backstop-dead-letter-handler");
            Work work = prepare(terminal, properties);
            return connectAndRun(new MqConnector(properties), work, terminal);
        } catch (InvalidRulesException refused) {
            refused.problems().forEach(problem -> terminal.err().println(HandlerMessage.RULES_REFUSED.line(problem)));
            return CommandResult.REFUSED;
        } catch (QueueTools.RefusedException refused) {
            terminal.err().println(HandlerMessage.MESSAGE_REFUSED.line(refused.getMessage()));
            return CommandResult.REFUSED;
        } catch (IllegalArgumentException | IOException wrong) {
            return terminal.usageError(wrong.getMessage());
        } catch (OutOfMemoryError full) {
            // The message is garbage by now, and its move has been rolled back.
            terminal.err().println(HandlerMessage.MESSAGE_REFUSED.line("a message does not fit the heap limit of "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MiB; raise it with -Xmx"));
            return CommandResult.FAILED;
        }
    }

    private static CommandResult connectAndRun(MqConnector connector, Work work, Terminal terminal) throws IOException {
        try {
            MQQueueManager manager = connector.baseConnection();
            try {
                return work.run(manager);
            } finally {
                disconnect(manager);
            }
        } catch (MQException e) {
            terminal.err().println(HandlerMessage.FAILED.line(connector, e.getCompCode(), Reasons.advise(e)));
            return CommandResult.of(e);
        }
    }

    private static void disconnect(MQQueueManager manager) {
        try {
            manager.backout(); // a disconnect would commit a move that an error has interrupted
            manager.disconnect();
        } catch (MQException e) {
            // the connection is already broken
        }
    }
}
