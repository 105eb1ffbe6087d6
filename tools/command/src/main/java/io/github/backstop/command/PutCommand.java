// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.cli.ExitCode;
import io.github.backstop.common.log.SafeText;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.MqConnectionOptions;
import io.github.backstop.dlq.Reasons;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sends test messages in one unit of work, so that a failed command can be repeated without duplicates. */
@Command(name = "put", mixinStandardHelpOptions = true,
        description = {"Send test messages to a queue.", "Each TEXT is one persistent UTF-8 message. Prints the ids."})
final class PutCommand implements Callable<Integer> {
    private static final int UTF_8_CCSID = 1208;

    @Spec
    private CommandSpec spec;

    @Mixin
    private MqConnectionOptions connection;

    @Parameters(index = "0", paramLabel = "QUEUE", description = "The queue.")
    private String queue;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "TEXT", description = "The body of a message.")
    private List<String> bodies;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        MqConnector connector;
        try {
            connector = new MqConnector(connection.properties(System.getenv()));
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
        }
        if (queue.length() > CMQC.MQ_Q_NAME_LENGTH) {
            throw new ParameterException(spec.commandLine(), "a queue name has at most 48 characters");
        }
        try {
            List<String> ids = send(connector.baseConnection());
            spec.commandLine().getOut().println(json ? new JSONObject().put("messageIds", ids).toString()
                    : text(ids));
            return ExitCode.DONE.number();
        } catch (MQException failure) {
            spec.commandLine().getErr().println(SafeText.line("cannot put to " + queue + " (" + connector + "): "
                    + Reasons.advise(failure)));
            return MqConnectionOptions.exitCode(failure);
        }
    }

    /** The queue manager returns no id for a publication. */
    private static String text(List<String> ids) {
        return ids.stream().map(id -> id.matches("ID:0+") ? "published; each subscriber's copy gets its own id" : id)
                .collect(Collectors.joining(System.lineSeparator()));
    }

    private List<String> send(MQQueueManager manager) throws MQException, IOException {
        List<String> ids = new ArrayList<>();
        try {
            for (String body : bodies) {
                MQMessage message = new MQMessage();
                message.format = CMQC.MQFMT_STRING;
                message.characterSet = UTF_8_CCSID;
                message.persistence = CMQC.MQPER_PERSISTENT;
                message.write(body.getBytes(StandardCharsets.UTF_8));
                MQPutMessageOptions options = new MQPutMessageOptions();
                options.options = CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_SYNC_RESPONSE | CMQC.MQPMO_FAIL_IF_QUIESCING;
                manager.put(queue, message, options);
                ids.add("ID:" + HexFormat.of().formatHex(message.messageId));
            }
            manager.commit();
            return ids;
        } catch (MQException failure) {
            // a disconnect would commit the messages before the refused one
            manager.backout();
            throw failure;
        } finally {
            manager.disconnect();
        }
    }
}
