// SPDX-License-Identifier: Apache-2.0
package com.ibm.mq.jakarta.connector;

import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAResource;

/** A stand-in, written for Backstop's tests, with the class name of IBM's adapter. It delivers from queues only. */
public class ResourceAdapterImpl implements ResourceAdapter {
    private static final Map<ActivationSpecImpl, StandInConsumer> ACTIVE = new ConcurrentHashMap<>();

    private WorkManager work;

    public static Set<ActivationSpecImpl> activeSpecifications() {
        return ACTIVE.keySet();
    }

    @Override
    public void start(BootstrapContext context) {
        work = context.getWorkManager();
    }

    @Override
    public void stop() {
        work = null;
    }

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        try {
            ACTIVE.put((ActivationSpecImpl) spec, new StandInConsumer((ActivationSpecImpl) spec, factory, work));
        } catch (JMSException | NoSuchMethodException e) {
            throw new ResourceException(e);
        }
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
        ACTIVE.remove(spec).close();
    }

    /** Logs in as IBM's adapter does, but offers nothing to recover. */
    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) throws ResourceException {
        try {
            for (ActivationSpec spec : specs) {
                StandInConsumer.connect((ActivationSpecImpl) spec).close();
            }
        } catch (JMSException e) {
            throw new ResourceException(e);
        }
        return new XAResource[0];
    }
}
