// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the failures that take a message to the queue's BOTHRESH, because IBM's client does not report its moves. A
 * consumer delivers before the queue has been asked, so its first failures are counted afterwards. Thread safe.
 */
final class ThresholdCount {

    private static final int UNKNOWN = -1;
    /** Some ports never learn a threshold. */
    private static final int MOST_KEPT = 256;

    private final Map<Integer, Long> earlyByDelivery = new HashMap<>();
    private int threshold = UNKNOWN;
    private long reached;

    synchronized void consumerOpens() {
        threshold = UNKNOWN;
    }

    synchronized void thresholdIs(int known) {
        threshold = known;
        reached += earlyByDelivery.getOrDefault(known, 0L);
        earlyByDelivery.clear();
    }

    /** @param delivery JMSXDeliveryCount; 0 if the provider gave none */
    synchronized void failed(int delivery) {
        if (delivery > 0 && delivery == threshold) {
            reached++;
        } else if (delivery > 0 && threshold == UNKNOWN && earlyByDelivery.size() < MOST_KEPT) {
            earlyByDelivery.merge(delivery, 1L, Long::sum);
        }
    }

    synchronized long reached() {
        return reached;
    }
}
