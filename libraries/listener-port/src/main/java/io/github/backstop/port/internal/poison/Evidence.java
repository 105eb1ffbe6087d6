// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

/**
 * What the other deliveries say about a failed one.
 *
 * @param paused        the port is already in an outage
 * @param failsAlone    the message has failed for this cause before, and others succeeded after that
 * @param tolerated     the port is working through a run of bad messages, of which this may be one
 * @param suspects      different messages, this one included, that have failed unexplained since the last success
 * @param maxSuspects   the number of suspects at which the port checks for an outage
 * @param othersRunning other deliveries are in progress, and will soon tell more
 */
public record Evidence(boolean paused, boolean failsAlone, boolean tolerated, int suspects, int maxSuspects,
                       boolean othersRunning) {
    public static final Evidence NONE = new Evidence(false, false, false, 1, Integer.MAX_VALUE, false);
}
