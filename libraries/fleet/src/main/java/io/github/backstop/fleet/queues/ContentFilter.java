// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

/** The conditions of a query that only the message itself can answer. */
public record ContentFilter(String property, String body, String text, boolean textInBody) {
    public static final ContentFilter NONE = new ContentFilter("", "", "", false);

    boolean readsBodies() {
        return !body.isEmpty() || textInBody;
    }
}
