// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.verdict;

import java.time.Duration;

/**
 * What the other deliveries say about a failed one.
 *
 * @param paused           the port is already paused
 * @param overruled        an operator has said that this is no outage
 * @param failsAlone       the message has failed for this cause before, and others succeeded after that
 * @param succeededSince   another message has succeeded since this one last failed
 * @param badMessagesAhead how many bad messages may still lie ahead of a good one; 0 if this cause does not fit them
 * @param suspects         how many messages have failed since the last success, except those that fail alone
 * @param fresh            how many of those have failed in their very first delivery
 * @param failingFor       the time since the first of the suspects failed
 * @param moved            how many have been moved since the last success, for their time or a broken body
 * @param othersRunning    other deliveries are in progress, so more evidence will come soon
 */
public record Evidence(boolean paused, boolean overruled, boolean failsAlone, boolean succeededSince,
        int badMessagesAhead, int suspects, int fresh, Duration failingFor, int moved, boolean othersRunning) {

    public static final Evidence NONE = new Evidence(false, false, false, false, 0, 1, 0, Duration.ZERO, 0, false);
}
