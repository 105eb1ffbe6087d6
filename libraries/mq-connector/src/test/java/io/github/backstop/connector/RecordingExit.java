// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.exits.MQCD;
import com.ibm.mq.exits.MQCXP;
import com.ibm.mq.exits.WMQReceiveExit;
import com.ibm.mq.exits.WMQSecurityExit;
import com.ibm.mq.exits.WMQSendExit;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A channel exit that records its user data and the channel's local address. */
public class RecordingExit implements WMQSecurityExit, WMQSendExit, WMQReceiveExit {
    static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    @Override
    public ByteBuffer channelSecurityExit(MQCXP exit, MQCD channel, ByteBuffer data) {
        return note("security ", exit, data);
    }

    @Override
    public ByteBuffer channelSendExit(MQCXP exit, MQCD channel, ByteBuffer data) {
        SEEN.add("local " + channel.getLocalAddress());
        return note("send ", exit, data);
    }

    @Override
    public ByteBuffer channelReceiveExit(MQCXP exit, MQCD channel, ByteBuffer data) {
        return note("receive ", exit, data);
    }

    private static ByteBuffer note(String kind, MQCXP exit, ByteBuffer data) {
        SEEN.add(kind + String.valueOf(exit.getExitData()).trim());
        return data;
    }
}
