// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

/**
 * What is known of a failure whose exception suggests a bad message.
 *
 * @param poisonEntry  the entry of {@code poisonExceptions} that would match it; empty for any other failure
 * @param brokenInARow how many of the message's failures in a row, up to this one, a {@link BrokenBody} explains
 */
public record MessageFault(String poisonEntry, int brokenInARow) {

    static final MessageFault NONE = new MessageFault("", 0);

    /** @param before what is known of the message's earlier failures */
    public static MessageFault after(FailureCount before, String poisonEntry, boolean brokenBody) {
        int earlier = before.retry().map(retry -> retry.last().fault().brokenInARow()).orElse(0);
        return new MessageFault(poisonEntry, brokenBody ? earlier + 1 : 0);
    }
}
