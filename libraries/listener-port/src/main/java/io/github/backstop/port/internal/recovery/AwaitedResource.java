// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.recovery;

/**
 * A database or queue manager without which the server's recovery after a crash does not go on.
 *
 * @param name   such as {@code database shop}
 * @param reason why the latest attempt failed; it may quote an exception
 * @param remedy how to end the wait
 */
public record AwaitedResource(String name, String reason, String remedy) {
    public static final String WAITING = "recovery after a crash is waiting for ";

    /** Quotes no exception. */
    public String summary() {
        return WAITING + name + ", which can hold up every XA transaction of the server";
    }

    /** The reason comes last, because viewers may see nothing from an exception's text onwards. */
    public String description() {
        return summary() + "; " + remedy + "; the last attempt failed with " + reason;
    }
}
