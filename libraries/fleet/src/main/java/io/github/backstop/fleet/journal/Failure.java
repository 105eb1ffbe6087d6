// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

/**
 * Where and why a delivery failed.
 *
 * @param queue          the queue or topic that the message was delivered from
 * @param deliveryCount  the first delivery is 1
 * @param exceptionClass of the root cause, or a phrase such as "transaction timeout"; empty if nothing was thrown
 * @param frame          the application's frame nearest to the root cause; empty if there is none
 * @param trace          the exception chain with the application's frames, in several lines
 * @param traceId        from the message's W3C traceparent property; empty if it had none
 * @param subscriptionQueue the queue of a durable subscription, or empty
 */
public record Failure(String queue, String bean, int deliveryCount, String exceptionClass, String frame,
                      String trace, String traceId, String subscriptionQueue) {

    /** Returns the queue that held the message, or the topic if that is not known. */
    public String source() {
        return subscriptionQueue.isEmpty() ? queue : subscriptionQueue;
    }
}
