// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import io.github.backstop.formats.internal.TextCut;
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

    private static final int MAX_TEXT = 300;
    /** MQFB_APPL_FIRST, whose name tells a reader nothing. */
    private static final int MOVED_ON_PURPOSE = 65_536;

    public Cause(String exceptionClass, String frame, int reasonCode, String reason, String advice) {
        this(exceptionClass, frame, reasonCode, reason, advice, Variant.NONE);
    }

    /** Returns the cause that the console will read from the journal's entry for this failure. */
    public static Cause of(ExceptionChain chain, String bean) {
        return of(chain.root().map(ExceptionChain.Link::exceptionClass).orElse(""), chain.applicationFrame(bean),
                chain.trace());
    }

    /**
     * @param exceptionClass empty if nothing was thrown
     * @param trace          the exception chain in the form of a stack trace
     */
    public static Cause of(String exceptionClass, String frame, String trace) {
        return new Cause(exceptionClass.isEmpty() ? FailureCause.NONE.text() : cut(exceptionClass), cut(frame), 0, "",
                "", Variants.of(trace));
    }

    /** Shortens a text that a sender may have written. */
    public static String cut(String text) {
        return TextCut.after(text, MAX_TEXT);
    }

    public Cause with(Variant other) {
        return new Cause(exceptionClass, frame, reasonCode, reason, advice, other);
    }

    /** Returns what the bean's failure alone says. */
    public Cause withoutReason() {
        return new Cause(exceptionClass, frame, 0, "", "", variant);
    }

    public Cause advising(String text) {
        return new Cause(exceptionClass, frame, reasonCode, reason, text, variant);
    }

    /**
     * Returns the id of all variants together, which is the same on every server and after a restart. One exception is
     * one group, on whichever queue its messages have ended.
     */
    public String groupId() {
        return isKnown() ? hash(exceptionClass + '\n' + frame + '\n' + (exceptionClass.isEmpty() ? reasonCode : 0))
                : "unknown";
    }

    /** Returns the id of this variant alone. It selects messages wherever a group's id does. */
    public String variantId() {
        return isKnown() ? hash(String.join("\n", groupId(), variant.codes(), variant.pattern())) : groupId();
    }

    public boolean hasId(String id) {
        return variantId().equals(id) || groupId().equals(id);
    }

    /** Tells the id of a group or variant from the name of a class. */
    public static boolean isId(String text) {
        return text.matches("[0-9a-f]{16}|unknown");
    }

    private static String hash(String key) {
        return HexFormat.of().toHexDigits(
                UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
    }

    public boolean isKnown() {
        return !exceptionClass.isEmpty() || !reason.isEmpty();
    }

    public String title() {
        String thrown = FailureCause.explained(exceptionClass);
        if (reason.isEmpty()) {
            return isKnown() ? thrown : "Cause not known";
        } else if (reasonCode == MOVED_ON_PURPOSE) {
            return thrown.isEmpty() ? "Moved by an operator or an application (" + reasonCode + ")" : thrown;
        }
        return reason + " (" + reasonCode + ")" + (thrown.isEmpty() ? "" : " after " + thrown);
    }
}
