// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import com.ibm.mq.MQMessage;
import java.util.Arrays;
import java.util.function.Consumer;

/** The formats in which messages are exported. {@link MessageFileReader} recognises both. */
public enum MessageFileFormat {
    /** {@code MQMESSAGE 1}. */
    BACKSTOP,
    /** The format of IBM's dmpmqmsg and of qload. */
    DMPMQMSG;

    /** Returns the format with this name, in any case, or throws IllegalArgumentException. */
    public static MessageFileFormat of(String name) {
        return Arrays.stream(values()).filter(format -> format.name().equalsIgnoreCase(name)).findFirst().orElseThrow(
                () -> new IllegalArgumentException("format " + name + ": backstop and dmpmqmsg are allowed"));
    }

    /** Writes one message in small pieces, so that its text is never in memory as a whole. */
    public void write(MQMessage descriptor, byte[] data, Consumer<String> out) {
        if (this == BACKSTOP) {
            BackstopFormat.write(descriptor, data, out);
        } else {
            DmpmqmsgFormat.write(descriptor, data, out);
        }
    }
}
