// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.dlq.rules.InvalidRulesException;
import io.github.backstop.dlq.rules.RulesTable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the dead-letter handler, with the arguments of runmqdlq. */
@Command(name = "handle", description = {"Process a dead-letter queue with a runmqdlq rules table.",
    "Runs until the table's WAIT ends it, or until Ctrl-C."}, footer = MqCommand.HISTORY)
final class HandleCommand extends MqCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "QUEUE",
            description = "Default: INPUTQ of the table, or the queue manager's DEADQ.")
    private String queue = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "QMGR", description = "Default: INPUTQM of the table.")
    private String queueManager = "";

    @Option(names = "--rules", paramLabel = "FILE", description = "The rules table. Default: standard input.")
    private Path rules;

    @Option(names = "--json", description = "Print the totals as JSON, and the log to standard error.")
    private boolean json;

    @Mixin
    private BatchOption batch;

    @Override
    Work prepare(Terminal terminal, Map<String, String> properties) throws IOException, InvalidRulesException {
        String key = ConnectionProperties.QUEUE_MANAGER.name();
        String other = queueManager.isBlank() ? null : properties.put(key, queueManager.strip());
        if (other != null && !other.equals(queueManager.strip())) {
            throw new IllegalArgumentException("two queue managers are named: " + other + " and " + queueManager);
        }
        RulesTable table = RulesTable.parse(rules == null ? RulesFile.read(terminal.in(), "standard input")
                : RulesFile.read(rules), ClientConstants.NAMES);
        properties.putIfAbsent(key, table.control().inputManager());
        return manager -> handle(manager, table, terminal);
    }

    private CommandResult handle(MQQueueManager manager, RulesTable table, Terminal terminal) throws MQException {
        String named = queue.isBlank() ? table.control().inputQueue() : queue.strip();
        String input = named.isEmpty() ? DeadLetterQueue.nameAt(manager) : named;
        if (input.isEmpty()) {
            terminal.err().println(HandlerMessage.NO_DEAD_LETTER_QUEUE.line(
                    manager.getAttributeString(CMQC.MQCA_Q_MGR_NAME, CMQC.MQ_Q_MGR_NAME_LENGTH).strip()));
            return CommandResult.FAILED;
        }
        PrintStream log = json ? terminal.err() : terminal.out();
        DeadLetterHandler handler = new DeadLetterHandler(manager, input, table, log::println);
        handler.allowBatches(batch.given);
        Shutdown shutdown = new Shutdown(handler::cancel);
        try (Departures departures = departures()) {
            handler.tellDepartures(departures::add);
            HandlerResult result = handler.run();
            if (json) {
                terminal.out().println(new JSONObject().put("queue", input).put("removed", result.taken())
                        .put("failedAttempts", result.refused()).put("cancelled", result.cancelled()));
            }
            return CommandResult.DONE;
        } finally {
            shutdown.release();
        }
    }
}
