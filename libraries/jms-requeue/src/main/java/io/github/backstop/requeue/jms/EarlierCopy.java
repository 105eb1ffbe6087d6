// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;

/**
 * The copy that an earlier attempt to move a message has left. Without XA the copy is sent before the original is
 * acknowledged, so after a crash or a rollback both exist.
 *
 * @param reason the copy's reason code
 */
record EarlierCopy(String queue, int reason) {

    /**
     * Browses the backout and the dead-letter queue. A queue that cannot be browsed counts as having no copy, because a
     * duplicate is better than a loss.
     *
     * @throws RequeueConnection.NotConnectedException if the provider cannot be reached
     */
    static Optional<EarlierCopy> find(RequeueConnection through, QueueMove.Request request, MoveId id)
            throws JMSException {
        return through.inSession((connection, session) -> {
            if (Enlistment.isShownBy(through.sending()) && Enlistment.isXa(session)) {
                return Optional.empty();
            }
            for (String queue : List.of(request.places().backoutQueue(), request.places().deadLetterQueue())) {
                try {
                    Optional<EarlierCopy> found = queue.isEmpty() ? Optional.empty()
                            : browse(connection, session, queue, id);
                    if (found.isPresent()) {
                        return found;
                    }
                } catch (JMSException | RuntimeException e) {
                    RequeueMessage.NOT_BROWSED.log(request.subject(), queue, id.messageId(), e);
                }
            }
            return Optional.empty();
        });
    }

    private static Optional<EarlierCopy> browse(Connection connection, Session session, String queue, MoveId id)
            throws JMSException {
        connection.start();
        try (QueueBrowser browser = Browsers.open(session, queue, id.selector())) {
            Enumeration<?> copies = browser.getEnumeration();
            return copies.hasMoreElements() && copies.nextElement() instanceof Message copy
                    ? Optional.of(new EarlierCopy(queue, copy.getIntProperty(Origin.REASON))) : Optional.empty();
        } catch (InvalidDestinationException noSuchQueue) {
            return Optional.empty();
        }
    }
}
