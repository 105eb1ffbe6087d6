// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32;

/** The default name of the queue on which the console keeps a port's deleted messages. */
public final class TrashName {
    public static final String SUFFIX = ".TRASH";
    private static final int LONGEST_NAME = 48;

    private TrashName() {
    }

    /** A name that must be cut gets its checksum, so that queues which differ only at their ends share no trash. */
    public static String of(String queue) {
        if (queue.length() + SUFFIX.length() <= LONGEST_NAME) {
            return queue + SUFFIX;
        }
        CRC32 checksum = new CRC32();
        checksum.update(queue.getBytes(StandardCharsets.UTF_8));
        String end = '.' + HexFormat.of().withUpperCase().toHexDigits((int) checksum.getValue()) + SUFFIX;
        return queue.substring(0, LONGEST_NAME - end.length()) + end;
    }
}
