// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;

/**
 * What the messages of a group have in common.
 *
 * @param frame      the application's frame nearest to the throw
 * @param reasonCode of the dead-letter header; 0 without one
 * @param reason     its name, such as {@code MQRC_Q_FULL}
 * @param advice     what the reason means and what helps
 */
public record Cause(String exceptionClass, String frame, int reasonCode, String reason, String advice) {
    public static final Cause UNKNOWN = new Cause("", "", 0, "", "");

    /** Returns the group's id, which is the same on every server and after a restart. */
    public String groupId() {
        byte[] key = (exceptionClass + '\n' + frame + '\n' + reasonCode).getBytes(StandardCharsets.UTF_8);
        return isKnown() ? HexFormat.of().toHexDigits(UUID.nameUUIDFromBytes(key).getMostSignificantBits()) : "unknown";
    }

    public boolean isKnown() {
        return !exceptionClass.isEmpty() || !reason.isEmpty();
    }

    public String title() {
        if (reason.isEmpty()) {
            return isKnown() ? exceptionClass : "Cause not known";
        }
        return reason + " (" + reasonCode + ")" + (exceptionClass.isEmpty() ? "" : " after " + exceptionClass);
    }
}
