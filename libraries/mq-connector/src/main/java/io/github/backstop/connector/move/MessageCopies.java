// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.DeadLetterHeader;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.FormatException;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.formats.StructureInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Turns a message that was got into one that can be put, without converting its data. */
public final class MessageCopies {
    private MessageCopies() {
    }

    /** Returns the data that was read, headers included. */
    public static byte[] data(MQMessage message) {
        try {
            message.seek(0);
            byte[] data = new byte[message.getDataLength()];
            message.readFully(data);
            return data;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isWhole(MQMessage message) {
        return lengthRead(message) >= message.getTotalMessageLength();
    }

    private static int lengthRead(MQMessage message) {
        try {
            return message.getMessageLength();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the message as a browse of only so many bytes would. */
    static MQMessage start(MQMessage from, int length) throws MQException {
        if (lengthRead(from) <= length) {
            return from;
        }
        MQMessage to = new Start(from.getTotalMessageLength());
        fill(to, from, from.format, from.encoding, from.characterSet, Arrays.copyOf(data(from), length));
        copyVersion2(from, to);
        copyContext(from, to);
        to.backoutCount = from.backoutCount;
        return to;
    }

    /** Only a subclass can set the total length. */
    private static final class Start extends MQMessage {
        Start(int totalLength) {
            setTotalMessageLength(totalLength);
        }
    }

    /** Returns the MQDLH at the start of the data; empty if there is none, or it is damaged. */
    public static Optional<DeadLetterHeader> deadLetterHeader(MQMessage message, byte[] data) {
        if (!message.format.stripTrailing().equals(Format.DEAD_LETTER_HEADER.text())) {
            return Optional.empty();
        }
        try {
            DataRepresentation written = new DataRepresentation(message.encoding, message.characterSet)
                    .inherit(new DataRepresentation(message.encoding, DataRepresentation.CCSID_LATIN_1));
            return Optional.of(DeadLetterHeader.read(StructureInput.of(data, 0, data.length, written.byteOrder(),
                    written.headerCharset())));
        } catch (FormatException damaged) {
            return Optional.empty();
        }
    }

    /** Returns the chain of headers at the start of the data. */
    public static HeaderWalk headers(MQMessage message, byte[] data) {
        return HeaderWalk.of(message.format, new DataRepresentation(message.encoding, message.characterSet)
                .inherit(new DataRepresentation(message.encoding, DataRepresentation.CCSID_LATIN_1)), data);
    }

    static MQMessage withBody(MQMessage from, byte[] body) throws MQException {
        byte[] data = data(from);
        int offset = headers(from, data).bodyOffset();
        return copy(from, from.format, from.encoding, from.characterSet,
                ByteBuffer.allocate(offset + body.length).put(data, 0, offset).put(body).array());
    }

    static MQMessage unchanged(MQMessage from) throws MQException {
        return copy(from, from.format, from.encoding, from.characterSet, data(from));
    }

    /** Returns a copy without the dead-letter header, and with a cause that a bean can read. */
    static MQMessage forResend(MQMessage from) throws MQException {
        byte[] stored = data(from);
        byte[] data = StoredCause.escaped(headers(from, stored), stored);
        DeadLetterHeader header = deadLetterHeader(from, data).orElse(null);
        if (header == null) {
            return copy(from, from.format, from.encoding, from.characterSet, data);
        }
        // a descriptor has nothing to inherit from
        int ccsid = header.codedCharSetId() == DataRepresentation.CCSID_INHERIT ? from.characterSet
                : header.codedCharSetId();
        return copy(from, header.format(), header.encoding(), ccsid,
                Arrays.copyOfRange(data, DeadLetterHeader.LENGTH, data.length));
    }

    /** Returns a copy for a put with MQPMO_SET_ALL_CONTEXT. */
    public static MQMessage withContext(MQMessage from) throws MQException {
        MQMessage to = unchanged(from);
        copyContext(from, to);
        return to;
    }

    private static void copyContext(MQMessage from, MQMessage to) {
        to.userId = from.userId;
        to.accountingToken = from.accountingToken;
        to.applicationIdData = from.applicationIdData;
        to.putApplicationType = from.putApplicationType;
        to.putApplicationName = from.putApplicationName;
        to.putDateTime = from.putDateTime;
        to.applicationOriginData = from.applicationOriginData;
    }

    private static MQMessage copy(MQMessage from, String format, int encoding, int ccsid, byte[] data)
            throws MQException {
        MQMessage to = new MQMessage();
        fill(to, from, format, encoding, ccsid, data);
        if (needsVersion2(from)) {
            copyVersion2(from, to);
        }
        return to;
    }

    private static void fill(MQMessage to, MQMessage from, String format, int encoding, int ccsid, byte[] data) {
        to.report = from.report;
        to.messageType = from.messageType;
        to.expiry = from.expiry;
        to.feedback = from.feedback;
        to.encoding = encoding;
        to.characterSet = ccsid;
        to.format = format;
        to.priority = from.priority;
        to.persistence = from.persistence;
        to.messageId = from.messageId;
        to.correlationId = from.correlationId;
        to.replyToQueueName = from.replyToQueueName;
        to.replyToQueueManagerName = from.replyToQueueManagerName;
        try {
            to.write(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyVersion2(MQMessage from, MQMessage to) throws MQException {
        to.setVersion(CMQC.MQMD_VERSION_2);
        to.groupId = from.groupId;
        to.messageSequenceNumber = from.messageSequenceNumber;
        to.offset = from.offset;
        to.messageFlags = from.messageFlags;
        to.originalLength = from.originalLength;
    }

    /** With version 1 the queue manager honours an MQMDE in the data, which a dead-lettered segment has. */
    private static boolean needsVersion2(MQMessage from) {
        return from.messageFlags != CMQC.MQMF_NONE || !Arrays.equals(from.groupId, CMQC.MQGI_NONE);
    }
}
