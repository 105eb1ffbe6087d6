// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import java.util.List;

/**
 * A combination of settings that does not do what most people want of it.
 *
 * @param text     what happens
 * @param remedies alternatives, of which the first is recommended
 */
public record Warning(Kind kind, String text, List<Remedy> remedies) {

    /** Each may be given once. */
    public enum Kind {
        THRESHOLD_ZERO("A failing message is never moved to the backout queue"),
        THRESHOLD_NOT_BELOW_RETRIES("The port stops before a failing message is moved"),
        NO_BACKOUT_QUEUE("The queue has no backout queue"),
        NO_DEAD_LETTER_QUEUE("A message that cannot be backed out has nowhere to go"),
        BACKOUT_QUEUE_IS_INPUT("A moved message returns to the input queue"),
        BACKOUT_QUEUE_IS_DEAD_LETTER_QUEUE("The backout queue is also the dead-letter queue"),
        PLACE_REFUSES("A backout or dead-letter queue refuses messages"),
        BOTHRESH_COMES_FIRST("BOTHRESH overrides the port's threshold"),
        TWO_MOVERS("Failed messages go to two different queues"),
        SEVERAL_SESSIONS("Several sessions deliver at once"),
        MARKINT_TOO_SHORT("A delivery can outlast MARKINT"),
        BATCH("Good messages share a failing message's batch"),
        NO_TRANSACTION("The bean has no container transaction"),
        NEVER_STOPS("A failing message is retried for ever"),
        STOPS_AT_FIRST_FAILURE("One failure stops the port"),
        OUTAGE_MOVES_ALL("The port takes an outage for poison messages"),
        WAITS_WITH_PUT_BACKS("BOTHRESH interrupts the wait for a retry"),
        STOPS_BEFORE_RETRY_FOR("A limit on failures comes before retryFor"),
        PUT_BACKS_REORDER("Failed messages lose their place in the queue"),
        PARTIAL_OUTAGE_MOVES("The port takes a partial outage for poison messages");

        private final String problem;

        Kind(String problem) {
            this.problem = problem;
        }

        /** Returns the heading, which holds for every warning of this kind. */
        public String problem() {
            return problem;
        }

        /** Returns whether its first remedy is {@code profile=production}. */
        public boolean isMendedByProfile() {
            return switch (this) {
                case THRESHOLD_ZERO, THRESHOLD_NOT_BELOW_RETRIES, NEVER_STOPS, STOPS_AT_FIRST_FAILURE, OUTAGE_MOVES_ALL,
                        PUT_BACKS_REORDER, PARTIAL_OUTAGE_MOVES -> true;
                default -> false;
            };
        }
    }

    /** {@code THRESHOLD_ZERO: BOTHRESH is 0 ...; ALTER QLOCAL ...}. */
    public String line() {
        return kind + ": " + text + "; " + Remedy.either(remedies);
    }
}
