// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.util.List;

/**
 * Something that an operator did, for the audit.
 *
 * @param job        the bulk operation that it belongs to, or empty
 * @param text       what was done, such as "deleted from PAYMENTS.BOQ"; never a message's content
 * @param messageIds each gets an entry of its own; may be empty
 */
public record OperatorAction(String operator, String port, String job, String text, List<String> messageIds) {

    public OperatorAction {
        messageIds = List.copyOf(messageIds);
    }
}
