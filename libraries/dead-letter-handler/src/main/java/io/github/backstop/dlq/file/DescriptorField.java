// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import com.ibm.mq.MQMessage;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.GregorianCalendar;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;

/**
 * An MQMD field in a message file.
 *
 * @param name   in Backstop's format
 * @param code   in dmpmqmsg's format
 * @param length of a text or byte field
 * @param get    gives a number in decimal, bytes in hexadecimal, and text without padding
 * @param set    takes the same; throws IllegalArgumentException for a value that does not fit
 */
record DescriptorField(String name, String code, Kind kind, int length, Function<MQMessage, String> get,
                       BiConsumer<MQMessage, String> set) {
    enum Kind { NUMBER, BYTES, TEXT, TIME }

    /** In the order of the MQMD. */
    static final List<DescriptorField> ALL = List.of(
            number("Report", "RPT", md -> md.report, (md, value) -> md.report = value),
            number("MsgType", "MST", md -> md.messageType, (md, value) -> md.messageType = value),
            number("Expiry", "EXP", md -> md.expiry, (md, value) -> md.expiry = value),
            number("Feedback", "FDB", md -> md.feedback, (md, value) -> md.feedback = value),
            number("Encoding", "ENC", md -> md.encoding, (md, value) -> md.encoding = value),
            number("CodedCharSetId", "CCS", md -> md.characterSet, (md, value) -> md.characterSet = value),
            text("Format", "FMT", 8, md -> md.format, (md, value) -> md.format = value),
            number("Priority", "PRI", md -> md.priority, (md, value) -> md.priority = value),
            number("Persistence", "PER", md -> md.persistence, (md, value) -> md.persistence = value),
            bytes("MsgId", "MSI", 24, md -> md.messageId, (md, value) -> md.messageId = value),
            bytes("CorrelId", "COI", 24, md -> md.correlationId, (md, value) -> md.correlationId = value),
            text("ReplyToQ", "RTQ", 48, md -> md.replyToQueueName, (md, value) -> md.replyToQueueName = value),
            text("ReplyToQMgr", "RTM", 48, md -> md.replyToQueueManagerName,
                    (md, value) -> md.replyToQueueManagerName = value),
            text("UserIdentifier", "USR", 12, md -> md.userId, (md, value) -> md.userId = value),
            bytes("AccountingToken", "ACC", 32, md -> md.accountingToken, (md, value) -> md.accountingToken = value),
            text("ApplIdentityData", "AID", 32, md -> md.applicationIdData,
                    (md, value) -> md.applicationIdData = value),
            number("PutApplType", "PAT", md -> md.putApplicationType, (md, value) -> md.putApplicationType = value),
            text("PutApplName", "PAN", 28, md -> md.putApplicationName, (md, value) -> md.putApplicationName = value),
            new DescriptorField("PutTime", "PTT", Kind.TIME, 0,
                    md -> md.putDateTime == null ? "" : md.putDateTime.toInstant().toString(),
                    DescriptorField::setPutTime),
            text("ApplOriginData", "AOD", 4, md -> md.applicationOriginData,
                    (md, value) -> md.applicationOriginData = value),
            bytes("GroupId", "GRP", 24, md -> md.groupId, (md, value) -> md.groupId = value),
            number("MsgSeqNumber", "MSQ", md -> md.messageSequenceNumber,
                    (md, value) -> md.messageSequenceNumber = value),
            number("Offset", "OFF", md -> md.offset, (md, value) -> md.offset = value),
            number("MsgFlags", "MSF", md -> md.messageFlags, (md, value) -> md.messageFlags = value),
            number("OriginalLength", "ORL", md -> md.originalLength, (md, value) -> md.originalLength = value));

    static DescriptorField find(Function<DescriptorField, String> key, String wanted) {
        return ALL.stream().filter(field -> key.apply(field).equals(wanted)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown field"));
    }

    private static DescriptorField number(String name, String code, ToIntFunction<MQMessage> get,
                                          ObjIntConsumer<MQMessage> set) {
        return new DescriptorField(name, code, Kind.NUMBER, 0, md -> String.valueOf(get.applyAsInt(md)),
                (md, value) -> set.accept(md, Integer.parseInt(value.strip())));
    }

    private static DescriptorField text(String name, String code, int length, Function<MQMessage, String> get,
                                        BiConsumer<MQMessage, String> set) {
        return new DescriptorField(name, code, Kind.TEXT, length, get.andThen(String::stripTrailing),
                (md, value) -> set.accept(md, fitting(value.stripTrailing(), length)));
    }

    private static DescriptorField bytes(String name, String code, int length, Function<MQMessage, byte[]> get,
                                         BiConsumer<MQMessage, byte[]> set) {
        HexFormat hex = HexFormat.of();
        return new DescriptorField(name, code, Kind.BYTES, length, get.andThen(hex::formatHex),
                (md, value) -> set.accept(md, Arrays.copyOf(hex.parseHex(fitting(value.strip(), 2 * length)), length)));
    }

    private static String fitting(String value, int length) {
        if (value.length() > length) {
            throw new IllegalArgumentException("longer than " + length + " characters");
        }
        return value;
    }

    private static void setPutTime(MQMessage message, String value) {
        if (!value.isBlank()) {
            message.putDateTime = GregorianCalendar.from(Instant.parse(value.strip()).atZone(ZoneOffset.UTC));
        }
    }
}
