// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

/**
 * What the console indexes of a message. It includes no part of the body.
 *
 * @param name           the MsgId with the qualifier that tells it from duplicates
 * @param messageId      under which it failed, which for a copy is not part of its name
 * @param time           of the dead-letter header, else of the put, in epoch milliseconds; 0 if it has neither
 * @param jmsDestination the queue in {@code jms.Dst}, which the sender controls
 * @param deadLetter     null without a dead-letter header
 * @param exceptionClass from the properties that {@code failureDetails} adds, as are the next two
 * @param expiresAt      in epoch milliseconds; 0 for never
 * @param topic          that it was published on, as its headers say; empty if they name none
 * @param correlId       the MQMD's, even if the sender has set another JMSCorrelationID; empty for none
 * @param unsearched     whether it might match, because it could not be read whole
 * @param priority       from 0 to 9; -1 if it is unknown
 */
public record ScannedMessage(String name, String messageId, String fingerprint, String correlationId, long time,
        int length, String format, String jmsDestination, DeadLetterInfo deadLetter, String exceptionClass,
        String frame, String detail, boolean matches, long expiresAt, String topic, String correlId,
        boolean unsearched, int priority) {

    /** The fields of a dead-letter header. */
    public record DeadLetterInfo(int reasonCode, String reason, String advice, String queue, String queueManager) {
    }
}
