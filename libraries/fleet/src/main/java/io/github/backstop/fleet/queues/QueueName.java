// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

/** A queue as configured, which is the name that authority is granted on, and the queue behind it if it is an alias. */
public record QueueName(String name, String base) {
    public boolean is(String other) {
        return !other.isEmpty() && (name.equals(other) || base.equals(other));
    }
}
