// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

/**
 * A queue or subscription that a failed message may have come from.
 *
 * @param port  that reads it; empty if none is known
 * @param name  of the queue as configured, or of the topic
 * @param queue behind the alias or the durable subscription; empty if it is unknown
 */
public record Source(String port, String name, String queue, boolean subscriber, Backout backout) {

    /** Where a source's failed messages go, seen from the queue that the message is on. */
    public enum Backout {
        HERE, UNKNOWN, ELSEWHERE;

        /** For a queue without a known port. If its BOQNAME is blank, some port may have a queue in its place. */
        public static Backout of(String backoutQueue, String here) {
            return backoutQueue.isEmpty() ? UNKNOWN : backoutQueue.equals(here) ? HERE : ELSEWHERE;
        }
    }

    /** Returns a source of which only the name is known. */
    public static Source unresolved(String name) {
        return new Source("", name, "", false, Backout.UNKNOWN);
    }

    /** Returns a queue without a port. */
    public static Source ofQueue(String name, String queue, Backout backout) {
        return new Source("", name, queue, false, backout);
    }

    /** Returns a subscription without a port. */
    public static Source ofSubscription(String name, String queue, Backout backout) {
        return new Source("", name, queue, true, backout);
    }

    /** Returns another subscription of the same port. */
    public Source withSubscriptionQueue(String managedQueue) {
        return new Source(port, name, managedQueue, true, backout);
    }

    /** Returns where a resend puts a message from this source; empty if it must not. */
    public String target() {
        return backout != Backout.HERE ? "" : subscriber ? queue : name;
    }

    public boolean isUnresolved() {
        return port.isEmpty() && queue.isEmpty();
    }

    public boolean isSame(Source other) {
        return queue.isEmpty() ? equals(other) : queue.equals(other.queue);
    }

    /** Compares only up to the first wildcard of either of MQ's two schemes. */
    boolean mayReceive(String topic) {
        String[] parts = name.split("/?[#+*?%]", 2);
        return parts.length == 1 ? topic.equals(name) : topic.startsWith(parts[0]);
    }

    public String description() {
        String destination = (subscriber ? "topic " : "") + name;
        return port.isEmpty() ? destination : port + " (" + destination + ")";
    }
}
