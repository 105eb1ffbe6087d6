// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageListener;

/** {@link MessageConsumer} in the simplified API. */
record ContextConsumer(ConsumerHandle consumer) implements JMSConsumer {

    @Override
    public String getMessageSelector() {
        return Unchecked.call(consumer::getMessageSelector);
    }

    @Override
    public Message receive() {
        return Unchecked.call(consumer::receive);
    }

    @Override
    public Message receive(long timeout) {
        return Unchecked.call(() -> consumer.receive(timeout));
    }

    @Override
    public Message receiveNoWait() {
        return Unchecked.call(consumer::receiveNoWait);
    }

    @Override
    public <T> T receiveBody(Class<T> type) {
        return Unchecked.call(() -> body(ConsumerHandle.FOREVER, type));
    }

    @Override
    public <T> T receiveBody(Class<T> type, long timeout) {
        return Unchecked.call(() -> body(ConsumerHandle.validTimeout(timeout), type));
    }

    @Override
    public <T> T receiveBodyNoWait(Class<T> type) {
        return Unchecked.call(() -> body(ConsumerHandle.NO_WAIT, type));
    }

    private <T> T body(long timeout, Class<T> type) throws JMSException {
        return consumer.receive(timeout, message -> {
            T body = message.getBody(type);
            if (body == null) {
                // null would look like a timeout, and the message would be gone unnoticed
                throw new MessageFormatException("the message has no body: use receive instead of receiveBody");
            }
            return body;
        });
    }

    @Override
    public void close() {
        Unchecked.run(consumer::close);
    }

    @Override
    public MessageListener getMessageListener() {
        throw Forbidden.methodOfContext("JMSConsumer.getMessageListener");
    }

    @Override
    public void setMessageListener(MessageListener listener) {
        throw Forbidden.methodOfContext("JMSConsumer.setMessageListener");
    }
}
