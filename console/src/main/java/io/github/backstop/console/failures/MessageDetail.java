// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.queues.MessageContent;

/** A failed message with its content, and the key to its failures in the journal. */
public record MessageDetail(FailedMessage message, MessageContent content, MessageKey journalKey) {
}
