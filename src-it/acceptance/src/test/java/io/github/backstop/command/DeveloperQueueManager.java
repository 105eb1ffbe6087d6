// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** {@code backstop qmgr --developer} with the shipped MQSC, in a process of its own, and with others' messages. */
final class DeveloperQueueManager implements AutoCloseable {
    static final String PASSWORD = "s3cr3t;word";
    private static final List<String> OTHER_QUEUES = List.of("DEV.QUEUE.1", "DEV.DEAD.LETTER.QUEUE",
            "SYSTEM.DEAD.LETTER.QUEUE");

    private final int port = FreePorts.one();
    private final Process process;
    private MQQueueManager administrator;

    DeveloperQueueManager(String... options) throws IOException {
        ProcessBuilder builder = StandInArchive.java(Backstop.class.getName(), "qmgr", "--developer", "--port=" + port,
                "--mqsc=acceptance.mqsc", "--mqsc=throwaway.mqsc", "--mqsc-prompt");
        builder.command().removeIf(option -> option.startsWith("-XX:Tiered")); // it hashes passwords
        builder.command().addAll(List.of(options));
        builder.environment().putAll(Map.of("MQ_APP_PASSWORD", PASSWORD, "MQ_ADMIN_PASSWORD", PASSWORD));
        process = builder.redirectErrorStream(false).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    void fill() throws IOException, MQException {
        assertThat(process.inputReader().readLine()).contains("listening");
        assertThat(mqsc("")).contains("Starting MQSC");
        administrator = new MqConnector(Map.of("hostName", "127.0.0.1", "port", String.valueOf(port), "channel",
                "DEV.ADMIN.SVRCONN", "userName", "admin", "password", PASSWORD)).baseConnection();
        for (String queue : OTHER_QUEUES) {
            put(queue);
        }
    }

    int port() {
        return port;
    }

    void put(String queue) throws IOException, MQException {
        MQMessage message = new MQMessage();
        message.writeString("somebody's order");
        administrator.put(queue, message);
    }

    String mqsc(String commands) throws IOException {
        process.outputWriter().append(commands).append("\nPING QMGR\n").flush();
        return String.join("\n", process.inputReader().lines().takeWhile(line -> !line.contains("AMQ8415"))
                .map(line -> line.replaceFirst("^\\s*\\d+ :", "")).toList());
    }

    /** Returns every definition, authority and depth, and the others' messages. */
    String contents() throws IOException, MQException {
        StringBuilder all = new StringBuilder(mqsc("DISPLAY QMGR ALL\nDISPLAY AUTHREC"));
        for (String type : List.of("QUEUE", "CHANNEL", "CHLAUTH", "TOPIC", "SUB", "AUTHINFO")) {
            all.append(mqsc("DISPLAY " + type + "(*) ALL"));
        }
        for (String queue : OTHER_QUEUES) {
            all.append(browse(queue));
        }
        return all.toString();
    }

    List<String> browse(String name) throws IOException, MQException {
        MQQueue queue = administrator.accessQueue(name, CMQC.MQOO_BROWSE | CMQC.MQOO_INQUIRE);
        MQGetMessageOptions next = new MQGetMessageOptions();
        next.options = CMQC.MQGMO_BROWSE_NEXT;
        List<String> messages = new ArrayList<>();
        for (int left = queue.getCurrentDepth(); left > 0; left--) {
            MQMessage message = new MQMessage();
            queue.get(message, next);
            messages.add(HexFormat.of().formatHex(message.messageId) + " " + message.backoutCount + " "
                    + message.readStringOfByteLength(message.getDataLength()));
        }
        queue.close();
        return messages;
    }

    @Override
    public void close() throws MQException {
        try {
            if (administrator != null) {
                administrator.disconnect();
            }
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }
}
