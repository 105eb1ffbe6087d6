// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.ra.support.RandomXid;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.Method;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Runs each delivery to a bean without a container transaction in a branch of the adapter's XAResource, so that a
 * failure returns the message. The bean's own work is not part of the branch. The branch is never prepared, so the
 * broker rolls it back after a crash and nothing needs recovery. Used by one thread at a time.
 */
final class OnePhaseEndpoint implements MessageEndpoint, MessageListener {
    private final MessageEndpoint endpoint;
    private final ObservedXaResource resource;
    private Xid branch; // null outside a delivery
    private boolean failed;

    /** @param endpoint the server's, created without a resource */
    OnePhaseEndpoint(MessageEndpoint endpoint, ObservedXaResource resource) {
        this.endpoint = endpoint;
        this.resource = resource;
    }

    @Override
    public void beforeDelivery(Method method) throws NoSuchMethodException, ResourceException {
        Xid next = new RandomXid();
        try {
            resource.start(next, XAResource.TMNOFLAGS);
        } catch (XAException e) {
            throw failure("start", e);
        }
        branch = next;
        failed = false;
        try {
            endpoint.beforeDelivery(method);
        } catch (NoSuchMethodException | ResourceException | RuntimeException | Error e) {
            abandon();
            throw e;
        }
    }

    @Override
    public void onMessage(Message message) {
        try {
            ((MessageListener) endpoint).onMessage(message);
        } catch (Throwable e) {
            failed = true;
            throw e;
        }
    }

    @Override
    public void afterDelivery() throws ResourceException {
        try {
            endpoint.afterDelivery();
        } catch (ResourceException | RuntimeException | Error e) {
            abandon();
            throw e;
        }
        boolean commit = !failed && !resource.isVetoed();
        try {
            finish(commit);
        } catch (XAException e) {
            throw failure(commit ? "commit" : "roll back", e);
        }
    }

    @Override
    public void release() {
        if (branch != null) {
            abandon();
        }
        endpoint.release();
    }

    private void finish(boolean commit) throws XAException {
        Xid ending = branch;
        branch = null;
        try {
            resource.end(ending, XAResource.TMSUCCESS);
            if (commit) {
                resource.commit(ending, true);
                return;
            }
        } catch (XAException e) {
            // ActiveMQ can refuse with a rollback code and still hold the message until it is told to roll back.
            try {
                resource.rollback(ending);
            } catch (XAException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
        resource.rollback(ending);
    }

    private void abandon() {
        try {
            finish(false);
        } catch (XAException ignored) {
            // the broker rolls the branch back when its connection ends
        }
    }

    private static ResourceException failure(String action, XAException cause) {
        return new ResourceException("cannot " + action + " the message's transaction: XA error " + cause.errorCode,
                cause);
    }
}
