// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.requeue.jms.Enlistment;
import io.github.backstop.requeue.jms.LimitedFactory;
import io.github.backstop.requeue.jms.LimitedFactory.Opened;
import jakarta.jms.JMSException;

/**
 * Warns if the factory that moves messages stays outside the server's transactions. It opens a session in an empty
 * transaction. That may wait for the broker, so a port's start must not wait for it.
 *
 * @param name of the factory in JNDI
 */
record XaCheck(String port, String name, LimitedFactory factory) implements Runnable {
    @Override
    public void run() {
        try {
            ContextLoader.callAs(factory.type(), () -> {
                UnitOfWork.ofThisServer().run(this::check);
                return null;
            });
        } catch (JMSException | RuntimeException unknown) {
            AdapterMessage.PROVIDER_ERROR.debug(port, unknown);
        }
    }

    private void check() throws JMSException {
        try (Opened opened = factory.open()) {
            if (!Enlistment.isXa(opened.session())) {
                DelegateMessage.MOVE_NOT_ATOMIC.log(port, "connection factory " + name + " does not use XA");
            }
        }
    }
}
