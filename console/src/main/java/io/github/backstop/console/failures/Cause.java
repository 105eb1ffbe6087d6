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
public record Cause(String exceptionClass, String frame, int reasonCode, String reason, String advice,
        Variant variant) {
    public static final Cause UNKNOWN = new Cause("", "", 0, "", "");

    public Cause(String exceptionClass, String frame, int reasonCode, String reason, String advice) {
        this(exceptionClass, frame, reasonCode, reason, advice, Variant.NONE);
    }

    public Cause with(Variant other) {
        return new Cause(exceptionClass, frame, reasonCode, reason, advice, other);
    }

    /** Returns the id of all variants together, which is the same on every server and after a restart. */
    public String groupId() {
        return isKnown() ? hash(exceptionClass + '\n' + frame + '\n' + reasonCode) : "unknown";
    }

    /** Returns the id of this variant alone. It selects messages wherever a group's id does. */
    public String variantId() {
        return isKnown() ? hash(String.join("\n", groupId(), variant.codes(), variant.pattern())) : groupId();
    }

    private static String hash(String key) {
        return HexFormat.of().toHexDigits(
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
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
