// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/**
 * What a port does with a message that keeps failing.
 *
 * @param outcome          one sentence, for the queue as it is now
 * @param mode             counted, counted with outages, flow or ordered
 * @param maximumRetries   -1 if there is no limit
 * @param queueThreshold   the queue's BOTHRESH; -1 if that is not known
 * @param thresholdAtStart the same when the port connected, which IBM's client may still use
 * @param portThreshold    {@code backoutThreshold}; -1 if that is not set
 * @param retryForSeconds  0 if the port counts deliveries
 * @param queueChange      what may happen instead, because the queue was altered after the port connected; or empty
 * @param reachedThreshold as {@link ListenerPortMXBean#getReachedThreshold}
 */
public record OpenForecast(String outcome, String mode, int maximumRetries, int queueThreshold, int thresholdAtStart,
        int portThreshold, long retryForSeconds, String queueChange, long reachedThreshold) { }
