// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.connector.KeepAliveRace;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import javax.transaction.xa.XAException;

/** A call of recovery, on a connection of its own: nobody would tell when recovery is over. */
interface MemberCall {
    void on(CompletingXaResource resource) throws XAException;

    /** An empty QMID accepts any queue manager. */
    static void run(BranchCompleter completer, ConnectionSettings settings, String qmid, MemberCall call)
            throws XAException {
        XAConnection connection = null;
        try {
            connection = new MqConnections(settings.withoutClientId()).xaConnection(qmid);
            BranchGuard guard = new BranchGuard(completer, settings, connection, "transaction recovery");
            call.on(guard.wrap(KeepAliveRace.retry(connection::createXASession).getXAResource()));
        } catch (JMSException e) {
            AdapterMessage.RECOVERY_RESOURCE.log(settings, MqFailure.of(e).text());
            throw XaErrors.unavailable(e);
        } finally {
            close(connection, settings);
        }
    }

    private static void close(XAConnection connection, ConnectionSettings settings) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (JMSException | RuntimeException e) {
            AdapterMessage.RECOVERY_RESOURCE.debug(settings, MqFailure.of(e).text());
        }
    }
}
