// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.mq.SideConnections;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;

/** A port's moves, one at a time, each on a shared connection. */
final class MoverConnection implements AutoCloseable {

    /** How long the handles of a move stay open for the next one. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    private final String port;
    private final MqConnections connections;
    private final SourceQueue source;
    private final PortTime time;
    // guarded by this
    private SideConnections joined; // null until the consumer has connected
    private MoveHandles handles;
    private long lastMoveNanos;
    private PortScheduler.Timer release = () -> { };
    private boolean closed;

    MoverConnection(String port, MqConnections connections, SourceQueue source, PortTime time) {
        this.time = time;
        this.port = port;
        this.connections = connections;
        this.source = source;
    }

    interface Move<T> {
        T with(MoveHandles handles) throws MQException;
    }

    /** Call it once the consumer's queue manager is known. */
    synchronized void open() {
        if (joined == null && !closed) {
            joined = source.side(connections);
            joined.join();
        }
    }

    /** As {@link #call}, with the handles of the last move if that was a moment ago and on the same connection. */
    synchronized <T> T move(Move<T> move) throws MQException {
        return call(manager -> {
            if (handles != null && handles.isOn(manager)) {
                try {
                    return moveAndKeep(move);
                } catch (MQException e) {
                    if (!MqFailure.of(e).isStaleHandle()) {
                        throw e;
                    }
                }
            }
            closeHandles();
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
            lastMoveNanos = time.nanos();
            return result;
        } finally {
            if (!keep) {
                closeHandles();
            }
        }
    }

    private void planRelease() {
        release.cancel();
        release = time.schedule(LINGER, () -> OwnThreads.start("mover", port, this::releaseIfIdle));
    }

    private synchronized void releaseIfIdle() {
        if (handles != null && time.nanos() - lastMoveNanos < LINGER.toNanos()) {
            planRelease();
        } else {
            closeHandles();
        }
    }

    /** Another port may be using their connection by now. That is safe, as closing a queue commits nothing. */
    private void closeHandles() {
        release.cancel();
        MoveHandles old = handles;
        handles = null;
        if (old != null) {
            ContextLoader.callAsAdapter(() -> {
                old.close();
                old.cursor().close();
                return null;
            });
        }
    }

    synchronized <T> T call(SideConnections.Call<MQQueueManager, T, MQException> call) throws MQException {
        if (closed) {
            throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_CONNECTION_STOPPING, this);
        }
        return source.side(connections).call(call);
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeHandles();
        if (joined != null) {
            joined.leave();
            joined = null;
        }
    }
}
