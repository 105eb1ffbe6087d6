// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.xa.CrashRecoveryGate;
import io.github.backstop.ra.xa.FailedScans;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionRequestInfo;
import javax.security.auth.Subject;

/** Opens a connection for a factory's pool, or for the server's recovery, which must not lose a decision by it. */
record ConnectionOpener(BackstopManagedConnectionFactory factory, boolean wildFlyRecovery) {
    static final String RESTART = "; if its deployment failed, correct that and restart the server";

    ManagedMqConnection open(Subject subject, ConnectionRequestInfo request) throws ResourceException {
        refuseRecoveryBeforeStart();
        ConnectionSettings settings = factory.settings(subject, request);
        ManagedMqConnection connection = wildFlyRecovery ? connectForScan(settings) : connect(settings);
        if (SignOn.isApplications(factory, subject, request)) {
            connection.physical().branches().recoveredThrough(factory.configured().withoutClientId());
        }
        return connection;
    }

    /**
     * WildFly gives a factory to its recovery before it starts the adapter, and does not take it back if that fails. A
     * connection would outlive the adapter's class loader, and any call on it could then throw an Error.
     */
    private void refuseRecoveryBeforeStart() throws ResourceException {
        if (factory.getResourceAdapter() instanceof TransactionRegistrySource source && !source.hasStarted()
                && wildFlyRecovery) {
            throw new ResourceException("this copy of the adapter has not started" + RESTART);
        }
    }

    private ManagedMqConnection connectForScan(ConnectionSettings settings) throws ResourceException {
        try {
            ManagedMqConnection connection = withXaResource(settings);
            FailedScans.SHARED.connected(settings);
            return connection;
        } catch (ResourceException e) {
            FailedScans.SHARED.failed(settings);
            throw e;
        }
    }

    private ManagedMqConnection connect(ConnectionSettings settings) throws ResourceException {
        if (CrashRecoveryGate.shared().isRecovering()) {
            return CrashRecoveryGate.shared().connect(settings, () -> withXaResource(settings),
                    connection -> MqConnections.queueManagerId(connection.physical().client().get()));
        }
        return new ManagedMqConnection(factory, settings);
    }

    /** Recovery asks for the resource next, and that must not fail either. */
    private ManagedMqConnection withXaResource(ConnectionSettings settings) throws ResourceException {
        ManagedMqConnection connection = new ManagedMqConnection(factory, settings);
        try {
            connection.getXAResource();
            return connection;
        } catch (ResourceException e) {
            connection.destroy();
            throw e;
        }
    }
}
