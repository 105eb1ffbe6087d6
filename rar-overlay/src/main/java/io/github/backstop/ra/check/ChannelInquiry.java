// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.check;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.constants.CMQCFC;
import com.ibm.mq.constants.CMQXC;
import com.ibm.mq.headers.MQDataException;
import com.ibm.mq.headers.pcf.PCFMessage;
import com.ibm.mq.headers.pcf.PCFMessageAgent;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.port.check.ChannelLimits;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.ContextLoader;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Asks the command server for a channel's limits, which MQINQ cannot read. A port's user is rarely allowed to. */
public final class ChannelInquiry {
    private static final int WAIT_SECONDS = 5;

    private ChannelInquiry() { }

    static ChannelLimits limits(ConnectionSettings connection) {
        return ContextLoader.callAsAdapter(() -> {
            try {
                MQQueueManager manager = new MqConnections(connection).baseConnection();
                try {
                    return limits(manager, connection.properties());
                } finally {
                    manager.disconnect();
                }
            } catch (MQException e) {
                return ChannelLimits.unread(connection.ccdtUrl().isBlank() ? connection.channel() : "",
                        "the connection failed with " + MqFailure.named(e).plain());
            }
        });
    }

    /** @param connection the properties with which the manager was connected */
    public static ChannelLimits limits(MQQueueManager manager, Map<String, String> connection) {
        if (!connection.getOrDefault(ConnectionProperties.CCDT_URL.name(), "").isBlank()) {
            return ChannelLimits.unread("", "the channel table chooses the channel");
        }
        String channel = connection.getOrDefault(ConnectionProperties.CHANNEL.name(), "SYSTEM.DEF.SVRCONN");
        try {
            PCFMessage found = inquire(manager, channel);
            return new ChannelLimits(channel, found.getIntParameterValue(CMQCFC.MQIACH_MAX_INSTANCES),
                    found.getIntParameterValue(CMQCFC.MQIACH_MAX_INSTS_PER_CLIENT),
                    found.getIntParameterValue(CMQCFC.MQIACH_SHARING_CONVERSATIONS), maxChannels(manager), "");
        } catch (MQDataException e) {
            return ChannelLimits.unread(channel, switch (e.getReason()) {
                // Without the code: in doctor's output, 2035 marks an authority that a port needs.
                case CMQC.MQRC_NOT_AUTHORIZED -> "the user may not display the channel";
                case CMQC.MQRC_NO_MSG_AVAILABLE -> "the command server did not answer";
                default -> "the inquiry failed with reason " + e.getReason();
            });
        } catch (IOException e) {
            return ChannelLimits.unread(channel, "the command server's answer is unreadable");
        }
    }

    /** Returns whether a connection with these properties goes through a channel. */
    public static boolean usesChannel(Map<String, String> connection) {
        return !connection.getOrDefault(ConnectionProperties.TRANSPORT_TYPE.name(), "").equalsIgnoreCase("BINDINGS");
    }

    public static boolean sharesSockets(Map<String, String> connection) {
        return !Set.of("false", "no", "0")
                .contains(connection.getOrDefault("shareConvAllowed", "").strip().toLowerCase(Locale.ROOT));
    }

    private static PCFMessage inquire(MQQueueManager manager, String channel) throws MQDataException, IOException {
        PCFMessageAgent agent = new PCFMessageAgent(manager);
        try {
            agent.setWaitInterval(WAIT_SECONDS);
            PCFMessage request = new PCFMessage(CMQCFC.MQCMD_INQUIRE_CHANNEL);
            request.addParameter(CMQCFC.MQCACH_CHANNEL_NAME, channel);
            request.addParameter(CMQCFC.MQIACH_CHANNEL_TYPE, CMQXC.MQCHT_SVRCONN); // a CLNTCONN may have the same name
            PCFMessage[] answers = agent.send(request);
            if (answers.length == 0) {
                throw new IOException("no channel in the answer");
            }
            return answers[0];
        } finally {
            agent.disconnect(); // closes its two queues, and leaves the connection
        }
    }

    private static int maxChannels(MQQueueManager manager) {
        try {
            int[] platform = new int[1];
            manager.inquire(new int[] {CMQC.MQIA_PLATFORM}, platform, new byte[0]);
            if (platform[0] != CMQC.MQPL_ZOS) {
                return ChannelLimits.UNKNOWN;
            }
            int[] values = new int[2];
            manager.inquire(new int[] {CMQC.MQIA_MAX_CHANNELS, CMQC.MQIA_ACTIVE_CHANNELS}, values, new byte[0]);
            return Math.min(values[0], values[1]);
        } catch (MQException refused) {
            return ChannelLimits.UNKNOWN;
        }
    }
}
