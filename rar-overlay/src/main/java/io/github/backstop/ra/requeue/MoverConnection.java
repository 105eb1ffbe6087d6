// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.port.PortScheduler;
import io.github.backstop.ra.internal.threads.OwnThreads;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.log.AdapterMessage;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import java.time.Duration;

/** The connection on which a port moves messages: opened on first use, and again after a break. */
final class MoverConnection implements AutoCloseable {
    /** How long the handles of a move stay open for the next one. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    private final String port;
    private final MqConnections connections;
    private final SourceQueue source;
    // guarded by this, as is the use of the connection
    private MQQueueManager connection;
    private MoveHandles handles;
    private long lastMoveNanos;
    private PortScheduler.Timer release = () -> { };
    private boolean closed;

    MoverConnection(String port, MqConnections connections, SourceQueue source) {
        this.port = port;
        this.connections = connections;
        this.source = source;
    }

    interface Call<T> {
        T on(MQQueueManager manager) throws MQException;
    }

    interface Move<T> {
        T with(MoveHandles handles) throws MQException;
    }

    /** As {@link #call}, with the handles of the last move if that was a moment ago. */
    synchronized <T> T move(Move<T> move) throws MQException {
        return call(manager -> {
            if (handles != null) {
                try {
                    return moveAndKeep(move);
                } catch (MQException e) {
                    if (!MqFailure.of(e).isStaleHandle()) {
                        throw e;
                    }
                }
            }
            handles = new MoveHandles(manager, QueueCursor.open(manager, source.name(), QueueCursor.INPUT));
            planRelease();
            return moveAndKeep(move);
        });
    }

    private <T> T moveAndKeep(Move<T> move) throws MQException {
        boolean keep = false;
        try {
            T result = move.with(handles);
            keep = source.isShared(); // else the handle would lock the consumer out
            lastMoveNanos = System.nanoTime();
            return result;
        } finally {
            if (!keep) {
                closeHandles();
            }
        }
    }

    private void planRelease() {
        release.cancel();
        release = OwnThreads.TIMER.schedule(LINGER, () -> OwnThreads.start("mover", port, this::releaseIfIdle));
    }

    private synchronized void releaseIfIdle() {
        if (handles != null && System.nanoTime() - lastMoveNanos < LINGER.toNanos()) {
            planRelease();
        } else {
            ContextLoader.callAsAdapter(() -> {
                closeHandles();
                return null;
            });
        }
    }

    private void closeHandles() {
        release.cancel();
        if (handles != null) {
            handles.close();
            handles.cursor().close();
            handles = null;
        }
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
        handles = null; // they end with the connection
        release.cancel();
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
