// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.DeadLetterHeader;
import io.github.backstop.formats.MessageDescriptor;
import io.github.backstop.formats.RulesAndFormattingHeader2;
import io.github.backstop.formats.StructureOutput;
import java.util.List;

/** Each header for which IBM MQ has a format name, and one that it does not know. */
enum SenderHeader {
    MQHSAP, MQHWIH, MQHRF, MQHRF2, MQHREF, MQHDIST, MQHEPCF, MQHMDE, MQCICS, MQIMS, MQDEAD, MQXMIT, MQHOWN;

    /** Returns the message with this header in front, in the message's own encoding and code page. */
    Original before(Original rest) {
        DataRepresentation written = new DataRepresentation(rest.encoding(), rest.ccsid());
        StructureOutput out = StructureOutput.create(written.byteOrder(), written.charset());
        switch (this) {
            case MQHSAP -> start(out, "SAPH", 1, 108, rest).text("100", 76);
            case MQHWIH -> start(out, "WIH ", 1, 120, rest).text("BILLING", 40).zeros(16).text("", 32);
            case MQHRF -> start(out, "RFH ", 1, 56, rest).text("OPT_APP_GRP billing", 24);
            case MQHRF2 -> new RulesAndFormattingHeader2(rest.encoding(), rest.ccsid(), rest.format(), 0, 1208,
                    List.of("<usr><region>north</region></usr>")).write(out);
            case MQHREF -> start(out, "RMH ", 1, 108, rest).text("FLATFILE", 8).zeros(68);
            case MQHDIST -> start(out, "DH  ", 1, 48, rest).zeros(16);
            case MQHEPCF -> start(out, "EPH ", 1, 68, rest).int32(0).int32(36).int32(3).int32(0).int32(1).int32(1)
                    .zeros(12);
            case MQHMDE -> start(out, "MDE ", 2, 72, rest).zeros(24).int32(1).zeros(8).int32(-1);
            case MQCICS -> start(out, "CIH ", 2, 180, rest).zeros(148);
            case MQIMS -> start(out, "IIH ", 1, 84, rest).text("LTERM", 52);
            case MQDEAD -> new DeadLetterHeader(2053, "Q1", "QM1", rest.encoding(), rest.ccsid(), rest.format(), 6,
                    "channel", "20250101", "12000000").write(out);
            case MQXMIT -> MessageDescriptor.builder().encoding(rest.encoding()).codedCharSetId(rest.ccsid())
                    .format(rest.format()).build().write(out.text("XQH ", 4).int32(1).text("Q1", 96), 1);
            case MQHOWN -> start(out, "OWN ", 1, 40, rest).text("acme", 8);
        }
        return Original.of(name(), rest.encoding(), rest.ccsid(), out.bytes(rest.data()).toByteArray());
    }

    private static StructureOutput start(StructureOutput out, String id, int version, int length, Original rest) {
        return out.text(id, 4).int32(version).int32(length).int32(rest.encoding()).int32(rest.ccsid())
                .text(rest.format(), 8).int32(0);
    }
}
