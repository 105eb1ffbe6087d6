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
    DELIVERY_COUNT_FROM_ZERO,
    /** A cooperative browse mark outlives its handle, until MARKINT or until the last cooperating handle closes. */
    KEEP_COOPERATIVE_MARKS,
    /** In a selector, {@code Root.MQMD.BackoutCount} is always 0, as it was when the message was put. */
    SELECTOR_COUNT_AS_PUT,
    /** A selector that names {@code Root.MQMD.BackoutCount} is refused with 2459. */
    SELECTOR_REFUSES_COUNT,
    /**
     * In a selector, {@code JMSMessageID} equals no {@code 'ID:...'} string. A JMS selector that is nothing but one id
     * still works, because IBM's client turns it into a get by MsgId.
     */
    SELECTOR_ID_NEVER_EQUAL,
    /** In a selector, {@code JMSMessageID} is null. A JMS selector that is nothing but one id still works. */
    SELECTOR_ID_IS_NULL,
    /** A selector with {@code JMSMessageID <>} is refused with 2459. */
    SELECTOR_REFUSES_ID_INEQUALITY
}
