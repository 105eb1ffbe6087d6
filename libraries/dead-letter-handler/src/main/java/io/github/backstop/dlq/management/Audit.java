// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import java.time.Instant;
import java.util.List;

/** Records what an operator did, and to which messages. */
@FunctionalInterface
public interface Audit {
    Audit NONE = (operator, text, messageIds) -> { };

    void record(String operator, String text, List<String> messageIds);

    /** As {@link #record}, for messages that were taken off their queue from that time on. */
    default void recordMove(String operator, String text, List<String> messageIds, Instant began) {
        record(operator, text, messageIds);
    }

    /** Mentions what somebody else has recorded already. */
    default void note(String operator, String text, List<String> messageIds) {
    }
}
