// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQMessage;

/** A message that was browsed. On the same connection its token reaches it again without a cursor, and no other. */
public final class SeenMessage {
    private final MQMessage start;
    private final byte[] token;

    SeenMessage(MQMessage start, byte[] token) {
        this.start = start;
        this.token = token.clone();
    }

    MQMessage start() {
        return start;
    }

    byte[] token() {
        return token.clone();
    }

    MessageName name() {
        return MessageName.of(start, token);
    }

    int length() {
        return start.getTotalMessageLength();
    }
}
