// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.constants.CMQC;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Recognises a message whose header claims more bytes than the message has. IBM's client allocates what a header
 * claims, so it fails on such a message with the same OutOfMemoryError as on a good one when the heap is full.
 */
final class HeaderLengths {
    private static final int STRUC_LENGTH = 8;
    private static final int ENCODING = 12;
    private static final int FORMAT = 20;
    private static final int FIRST_FOLDER = 36;

    private HeaderLengths() { }

    /**
     * @param start  the first bytes of the message; what lies behind them is taken to be in order
     * @param length of the whole message
     */
    static boolean exceedMessage(String firstFormat, int firstEncoding, byte[] start, int length) {
        ByteBuffer data = ByteBuffer.wrap(start);
        String format = firstFormat;
        int encoding = firstEncoding;
        int header = 0;
        while (format.startsWith("MQHRF") && header <= start.length - FORMAT - CMQC.MQ_FORMAT_LENGTH) {
            data.order((encoding & CMQC.MQENC_INTEGER_MASK) == CMQC.MQENC_INTEGER_REVERSED ? ByteOrder.LITTLE_ENDIAN
                    : ByteOrder.BIG_ENDIAN);
            int size = data.getInt(header + STRUC_LENGTH);
            if (size > length - header
                    || (format.startsWith("MQHRF2") && aFolderExceeds(data, header, size, length))) {
                return true;
            } else if (size <= 0) {
                return false;
            }
            encoding = data.getInt(header + ENCODING);
            format = new String(start, header + FORMAT, CMQC.MQ_FORMAT_LENGTH, StandardCharsets.ISO_8859_1);
            header += size;
        }
        return false;
    }

    private static boolean aFolderExceeds(ByteBuffer data, int header, int size, int length) {
        int folder = header + FIRST_FOLDER;
        while (folder < header + size && folder <= data.limit() - Integer.BYTES) {
            int claimed = data.getInt(folder);
            folder += Integer.BYTES;
            if (claimed < 0 || claimed > length - folder) {
                return claimed > 0;
            }
            folder += claimed;
        }
        return false;
    }
}
