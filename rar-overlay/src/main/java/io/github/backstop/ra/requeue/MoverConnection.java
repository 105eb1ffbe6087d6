// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.log.AdapterMessage;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;

/** The connection on which a port moves messages: opened on first use, and again after a break. */
final class MoverConnection implements AutoCloseable {
    private final String port;
    private final MqConnections connections;
    private final SourceQueue source;
    // guarded by this, as is the use of the connection
    private MQQueueManager connection;
    private boolean closed;

    MoverConnection(String port, MqConnections connections, SourceQueue source) {
        this.port = port;
        this.connections = connections;
        this.source = source;
    }

    interface Call<T> {
        T on(MQQueueManager manager) throws MQException;
    }

    /** Once more on a new connection if this one was broken, as an idle one may be after a failover. */
    synchronized <T> T call(Call<T> call) throws MQException {
        return ContextLoader.callAsAdapter(() -> {
            boolean fresh = connection == null;
            try {
                return call.on(connected());
            } catch (MQException e) {
                if (MqFailure.of(e).kind() != MqFailure.Kind.CONNECTION_LOST) {
                    throw e;
                }
                disconnect();
                if (fresh) {
                    throw e;
                }
                return call.on(connected());
            }
        });
    }

    private MQQueueManager connected() throws MQException {
        if (connection == null) {
            if (closed) {
                throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_CONNECTION_STOPPING, this);
            }
            connection = source.connect(connections);
        }
        return connection;
    }

    private void disconnect() {
        MQQueueManager old = connection;
        connection = null;
        if (old != null) {
            try {
                old.disconnect();
            } catch (MQException e) {
                AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text());
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        ContextLoader.callAsAdapter(() -> {
            disconnect();
            return null;
        });
    }
}
