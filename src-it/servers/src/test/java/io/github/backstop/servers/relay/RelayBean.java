// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;

/** Answers with the request's text, in the way that its queue is named for. */
public class RelayBean implements MessageListener {
    private final KeptSessions sessions = new KeptSessions();

    @EJB
    private StatelessReplier pooled;
    @EJB
    private SingletonReplier single;

    @Override
    public void onMessage(Message request) {
        try {
            String queue = ((Queue) request.getJMSDestination()).getQueueName();
            reply(Relay.valueOf(queue.substring(queue.lastIndexOf('/') + 1)),
                    request.getBody(String.class) + (request.getJMSRedelivered() ? " again" : ""));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    private void reply(Relay relay, String text) {
        Replier replier = relay.keeper == Relay.Keeper.SINGLETON ? single : pooled;
        if (relay.keeper == Relay.Keeper.MESSAGE_BEAN) {
            sessions.reply(relay, text);
        } else if (relay.scope == Relay.Scope.NONE) {
            replier.replyOutside(relay, text);
        } else {
            replier.replyInTransaction(relay, text);
        }
    }
}
