// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import javax.management.openmbean.CompositeData;

/** A message that has failed, and waits on its queue for a retry. */
public record WaitingMessage(String messageId, int failures, String since, long failedSeconds, String nextRetry,
        String movesAt, String cause) {

    static WaitingMessage of(CompositeData data) {
        return new WaitingMessage((String) data.get("messageId"), (Integer) data.get("failures"),
                (String) data.get("since"), (Long) data.get("failedSeconds"), (String) data.get("nextRetry"),
                (String) data.get("movesAt"), ShortText.cut((String) data.get("cause")));
    }
}
