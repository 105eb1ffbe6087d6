// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.Method;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** A container's endpoint: strict about the order of the calls, as Connectors 2.1 (13.5.6) has it. */
final class TestEndpoint implements MessageEndpoint, MessageListener {
    private final TestBean bean;
    private final XAResource resource;
    private TestTransaction transaction;
    private boolean released;
    private boolean withoutBean;

    TestEndpoint(TestBean bean, XAResource resource) {
        this.bean = bean;
        this.resource = resource;
    }

    @Override
    public void beforeDelivery(Method method) throws ResourceException {
        if (released || transaction != null) {
            throw new IllegalStateException("beforeDelivery out of order");
        }
        if (bean.refusesToBegin()) {
            throw new ResourceException("the container begins no transaction");
        }
        withoutBean = bean.failsSilently();
        if (withoutBean) {
            return;
        }
        bean.beginning();
        TestTransaction fresh = new TestTransaction();
        if (resource != null) {
            fresh.enlist(resource);
        }
        transaction = bean.isDeliveryTransacted(method) ? fresh.begin() : fresh;
        bean.began(fresh);
    }

    @Override
    public void onMessage(Message message) {
        if (withoutBean) {
            throw new IllegalStateException("the container has no bean");
        }
        // without beforeDelivery a bean joins the thread's transaction
        TestTransaction present = transaction == null ? TestTransaction.current().orElse(null) : transaction;
        try {
            bean.receive(message, present);
        } catch (JMSException | RuntimeException e) {
            if (present != null && !(e instanceof ApplicationException)) {
                present.setRollbackOnly();
            }
            throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
    }

    @Override
    public void afterDelivery() throws ResourceException {
        if (withoutBean) {
            return;
        }
        if (transaction == null) {
            throw new IllegalStateException("afterDelivery out of order");
        }
        TestTransaction ending = transaction;
        transaction = null;
        try {
            if (!ending.isLost()) {
                ending.complete();
            }
        } catch (XAException e) {
            throw new ResourceException("the transaction was not completed: " + e.errorCode, e);
        }
    }

    @Override
    public void release() {
        if (transaction != null) {
            throw new IllegalStateException("released inside a transaction");
        }
        released = true;
    }
}
