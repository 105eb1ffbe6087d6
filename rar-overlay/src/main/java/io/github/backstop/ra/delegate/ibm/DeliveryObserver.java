// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

/** Hears what becomes of the adapter's deliveries, on the adapter's threads. */
interface DeliveryObserver {

    /** The adapter has found a message. Returns whether it may deliver that. */
    boolean offered();

    /** The message has been got, in the delivery that this thread has entered. */
    default void arrived() { }

    /** The delivery of a message has been judged, and the message moved or put back if that was due. */
    default void ended() { }

    /** A call of a transaction has found the adapter's connection broken. */
    default void connectionBroke() { }
}
