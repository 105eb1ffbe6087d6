// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

/**
 * The other reading of a behaviour that IBM's documents leave open. A program that is to run on IBM MQ should pass its
 * tests with and without each of them.
 */
public enum Variant {
    /**
     * An XA branch that was ended but not prepared outlives its connection, as APARs IV25873 and PM70624 describe. Its
     * messages stay locked until another connection completes it or the queue manager ends. Recovery does not list it.
     * Without this variant it rolls back with its connection.
     */
    KEEP_ENDED_BRANCHES,
    /** In a selector, {@code JMSXDeliveryCount} is BackoutCount itself. Without this variant it is one more. */
    DELIVERY_COUNT_FROM_ZERO
}
