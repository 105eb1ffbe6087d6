// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.Serializable;

/** The session methods that need no state: message factories, and those that a container forbids. */
abstract class AbstractSession implements Session {

    /** Runs a call on the client's session for the present transaction. */
    abstract <T> T onSession(PerSession.Factory<T> use) throws JMSException;

    @Override
    public BytesMessage createBytesMessage() throws JMSException {
        return onSession(Session::createBytesMessage);
    }

    @Override
    public MapMessage createMapMessage() throws JMSException {
        return onSession(Session::createMapMessage);
    }

    @Override
    public Message createMessage() throws JMSException {
        return onSession(Session::createMessage);
    }

    @Override
    public ObjectMessage createObjectMessage() throws JMSException {
        return onSession(Session::createObjectMessage);
    }

    @Override
    public ObjectMessage createObjectMessage(Serializable object) throws JMSException {
        return onSession(session -> session.createObjectMessage(object));
    }

    @Override
    public StreamMessage createStreamMessage() throws JMSException {
        return onSession(Session::createStreamMessage);
    }

    @Override
    public TextMessage createTextMessage() throws JMSException {
        return onSession(Session::createTextMessage);
    }

    @Override
    public TextMessage createTextMessage(String text) throws JMSException {
        return onSession(session -> session.createTextMessage(text));
    }

    // ---- the server's business

    @Override
    public MessageListener getMessageListener() throws JMSException {
        throw Forbidden.method("Session.getMessageListener");
    }

    @Override
    public void setMessageListener(MessageListener listener) throws JMSException {
        throw Forbidden.method("Session.setMessageListener");
    }

    @Override
    public void run() {
        throw Forbidden.methodOfContext("Session.run");
    }
}
