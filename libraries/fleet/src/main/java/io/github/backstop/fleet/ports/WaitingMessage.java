// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.OpenWaitingMessage;

/** A message that has failed, and waits on its queue for a retry. */
public record WaitingMessage(String messageId, int failures, String since, long failedSeconds, String nextRetry,
        String movesAt, String cause) {

    static WaitingMessage of(OpenWaitingMessage message) {
        return new WaitingMessage(message.getMessageId(), message.getFailures(), message.getSince(),
                message.getFailedSeconds(), message.getNextRetry(), message.getMovesAt(),
                ShortText.cut(message.getCause()));
    }
}
