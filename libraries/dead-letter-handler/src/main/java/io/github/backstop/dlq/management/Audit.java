// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import java.util.List;

/** Records what an operator did, and to which messages. */
@FunctionalInterface
public interface Audit {
    Audit NONE = (operator, text, messageIds) -> { };

    void record(String operator, String text, List<String> messageIds);

    /** Mentions what somebody else has recorded already. */
    default void note(String operator, String text, List<String> messageIds) {
    }
}
