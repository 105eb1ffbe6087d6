// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.broker;

/** On which terms messages go through a broker: they are the same for all who are compared. */
public enum Manner {
    /**
     * Each put is confirmed before the next, and a message comes when it is asked for: IBM's client as it comes,
     * ActiveMQ with synchronous sends and prefetch 1, the least that it pushes.
     */
    CONFIRMED,
    /** No put is confirmed, and messages come before they are asked for: ActiveMQ as it comes. */
    STREAMED
}
