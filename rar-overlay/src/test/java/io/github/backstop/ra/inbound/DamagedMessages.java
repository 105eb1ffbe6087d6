// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.constants.CMQC;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Seeded messages with damaged headers or odd descriptors. All are persistent, and none asks to be discarded. */
final class DamagedMessages {

    private static final List<String> FOLDERS = List.of("<mcd><Msd>jms_text</Msd>", "<mcd><Msd>jms_map</Msd></mcd>",
            "<mcd><Msd>jms_stream</Msd></mcd>", "<mcd><Msd>jms_object</Msd></mcd>", "<mcd><Msd>what</Msd></mcd>",
            "<mcd/>", "<jms><Exp></Exp></jms>", "<jms><Pri>high</Pri></jms>", "<jms><Dlv>1</Dlv></jms>",
            "<jms><Dst>://</Dst></jms>", "<jms><Rto>queue:///?a</Rto></jms>", "<jms><Cid>ID:z</Cid></jms>",
            "<jms><Seq>x</Seq></jms>", "<usr><a dt='i4'>x</a></usr>", "<usr><a dt='bin.hex'>f</a></usr>",
            "<usr><a>&nosuch;</a></usr>", "<usr><a></b></usr>", "<", "<mqps><Top/></mqps>");
    private static final List<String> FORMATS = List.of("MQHRF2", "MQHRF", "MQDEAD", "MQXMIT", "MQCICS", "MQIMS",
            "MQADMIN", "MQSTR", "", "ODD");
    private static final List<Integer> NUMBERS = List.of(-2, -1, 0, 1, 3, 35, 37, 1200, 100_000, Integer.MAX_VALUE,
            Integer.MIN_VALUE);

    private final Random random;

    DamagedMessages(long seed) {
        random = new Random(seed);
    }

    Original next() {
        byte[] data = Original.jms(273, "", "<usr><k dt='i4'>1</k></usr>").data();
        Original message = switch (random.nextInt(6)) {
            case 0 -> header(Arrays.copyOf(data, random.nextInt(random.nextBoolean() ? 12 : 180)));
            case 1 -> header(ByteBuffer.wrap(data).putInt(4 * random.nextInt(10), any(NUMBERS)).array());
            case 2 -> header(ByteBuffer.wrap(data).put(40 + random.nextInt(140), (byte) random.nextInt()).array());
            case 3 -> Original.rfh2(273, 819, 1208, any(FOLDERS), any(FOLDERS));
            case 4 -> Original.of(any(FORMATS), any(List.of(0, 273, 546, 785)), 819, noise());
            default -> Original.of("MQSTR", 273, any(List.of(37, 930, 1200, 1208, 4711, 65_535)), noise());
        };
        return switch (random.nextInt(8)) {
            case 0 -> message.inGroup(1 + random.nextInt(5), CMQC.MQMF_MSG_IN_GROUP);
            case 1 -> message.with(fields -> fields.priority = 9);
            case 2 -> message.with(fields -> fields.replyToQueueName = "NO/SUCH%QUEUE");
            case 3 -> message.with(fields -> fields.messageType = CMQC.MQMT_APPL_LAST);
            case 4 -> message.with(fields -> fields.expiry = 999_999_999);
            case 5 -> message.with(fields -> fields.putDateTime = null);
            default -> message;
        };
    }

    private static Original header(byte[] data) {
        return Original.of("MQHRF2", 273, 819, data);
    }

    private byte[] noise() {
        byte[] bytes = new byte[random.nextInt(200)];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
