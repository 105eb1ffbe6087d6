// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Stands in for token support, which the embedded queue manager lacks. It records each token and passes it on as the
 * password of the user "app", and answers a security exit as a channel without one of its own.
 */
final class TokenGateway extends Relay {
    private static final byte STATUS = 5;
    private static final byte SECURITY_DATA = 6;
    private static final byte AUTHENTICATION = 10;
    private static final byte[] USER = "app".getBytes(StandardCharsets.US_ASCII);

    final List<String> tokens = new CopyOnWriteArrayList<>();

    TokenGateway(int target) {
        super(target);
    }

    String address() {
        return "127.0.0.1(" + port() + ")";
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            byte[] segment = pipe.readSegment();
            int header = segment[3] == 'M' ? 36 : 28;
            int type = header - 19;
            if (segment[type] == SECURITY_DATA) {
                segment[type] = STATUS;
                segment[type + 1] = 0x30;
                write(pipe.from(), Arrays.copyOf(segment, header));
            } else {
                write(pipe.to(), segment[type] == AUTHENTICATION ? asPassword(segment, header) : segment);
            }
        };
    }

    private byte[] asPassword(byte[] segment, int header) {
        ByteOrder order = segment[header - 20] == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        ByteBuffer given = ByteBuffer.wrap(segment).order(order);
        if (given.getInt(header + 4) != CMQC.MQCSP_AUTH_ID_TOKEN) {
            return segment;
        }
        int length = given.getInt(header + 28);
        tokens.add(new String(segment, header + 32, length, StandardCharsets.US_ASCII));
        return ByteBuffer.allocate(header + 32 + USER.length + length).order(order).put(segment, 0, header + 4)
                .putInt(CMQC.MQCSP_AUTH_USER_ID_AND_PWD).putInt(USER.length).putInt(length).putInt(USER.length)
                .putInt(length).putLong(0).put(USER).put(segment, header + 32, length).array();
    }

    private static void write(Socket to, byte[] segment) throws IOException {
        OutputStream out = to.getOutputStream();
        ByteBuffer.wrap(segment).putInt(4, segment.length);
        out.write(segment);
    }
}
