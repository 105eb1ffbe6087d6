// SPDX-License-Identifier: Apache-2.0
package com.ibm.mq.jakarta.connector;

import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;

/** What the stand-in's connectionFactoryLookup names. Its properties replace the specification's. */
public final class StandInFactory {
    private final BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();

    public StandInFactory(int port, String clientId) {
        managed.setHostName("127.0.0.1");
        managed.setPort(String.valueOf(port));
        managed.setClientId(clientId);
    }

    ActivationSpecImpl properties() {
        ActivationSpecImpl values = new ActivationSpecImpl();
        values.setHostName(managed.getHostName());
        values.setPort(managed.getPort());
        values.setClientId(managed.getClientId());
        return values;
    }
}
