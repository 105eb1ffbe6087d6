// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.text.TextFileException;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/** Reads messages in either {@link MessageFileFormat}, holding one in memory at a time. Does not close the stream. */
public final class MessageFileReader {
    static final String DESCRIPTION = "a message file (-Xmx2g allows messages of 100 MiB)";
    private static final long LARGEST_FILE = 1024L * 1024 * TextFormat.MIB;
    private static final int LONGEST_MQ_MESSAGE_MIB = 100;
    /** A message passes through memory as a growing line, as text, as bytes and in the MQ client's buffers. */
    private static final int HEAP_PER_MESSAGE = 12;

    private final MessageLines lines;

    /** Reads {@code in}, which error messages call {@code name}. */
    public MessageFileReader(InputStream in, String name) {
        this(in, name, (int) Math.min(LONGEST_MQ_MESSAGE_MIB,
                Runtime.getRuntime().maxMemory() / HEAP_PER_MESSAGE / TextFormat.MIB));
    }

    MessageFileReader(InputStream in, String name, int longestMessageMib) {
        int longestLine = (longestMessageMib * 4 / 3 + 1) * TextFormat.MIB; // the data in Base64
        TextFormat format = new TextFormat(DESCRIPTION, LARGEST_FILE, longestLine, "*", false);
        lines = new MessageLines(TextReader.of(in, name, format), longestMessageMib * TextFormat.MIB);
    }

    /**
     * Returns the next message; empty at the end of the file.
     *
     * @throws TextFileException with the line and the cause, if the file is malformed or too large
     */
    public Optional<MQMessage> next() throws IOException, MQException {
        String first = lines.peek();
        if (first.isEmpty()) {
            return Optional.empty();
        }
        MQMessage message;
        if (first.strip().equals(BackstopFormat.BEGIN)) {
            message = BackstopFormat.read(lines);
        } else if (DmpmqmsgFormat.begins(first)) {
            message = DmpmqmsgFormat.read(lines);
        } else {
            throw lines.expected("a dmpmqmsg attribute or " + BackstopFormat.BEGIN, first);
        }
        if (message.messageFlags != CMQC.MQMF_NONE || !Arrays.equals(message.groupId, CMQC.MQGI_NONE)) {
            message.setVersion(CMQC.MQMD_VERSION_2);
        }
        return Optional.of(message);
    }
}
