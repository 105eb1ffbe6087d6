// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.dlq.Pace;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/** One connection and its open queues. Calls run one at a time; any thread may close it. */
final class QueueSession {
    private static final int MAX_OPEN_QUEUES = 16;
    private static final int MAX_REMEMBERED = 100;

    interface Call<T> {
        T on(QueueSession session) throws MQException;
    }

    private record Handle(String queue, int options) {
    }

    private final MQQueueManager manager;
    private final Pace pace;
    private final PortTime time;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile long lastUsed;
    // guarded by lock; least recently used first
    private final Map<Handle, OpenQueue> queues = new LinkedHashMap<>(MAX_OPEN_QUEUES, 1, true);
    private Optional<BrowsedMessage> lastRead = Optional.empty();
    private final Set<Transfer> lastMade = new LinkedHashSet<>();

    QueueSession(MQQueueManager manager, double perSecond, PortTime time) {
        this.time = time;
        this.manager = manager;
        pace = new Pace(perSecond);
        lastUsed = time.nanos();
    }

    <T> T call(Call<T> call) throws MQException {
        lock.lock();
        try {
            return call.on(this);
        } finally {
            lastUsed = time.nanos();
            lock.unlock();
            if (pace.isCancelled()) {
                close();
            }
        }
    }

    MQQueueManager manager() {
        return manager;
    }

    /** Waits for the rate limit; false once the session is closed. */
    boolean awaitTurn() {
        return pace.next();
    }

    boolean hasRateLimit() {
        return pace.isLimited();
    }

    OpenQueue browsing(String queue) throws MQException {
        return open(new Handle(queue, CMQC.MQOO_INQUIRE));
    }

    OpenQueue getting(String queue) throws MQException {
        return open(new Handle(queue, QueueCursor.INPUT));
    }

    private OpenQueue open(Handle handle) throws MQException {
        if (!queues.containsKey(handle)) {
            if (queues.size() == MAX_OPEN_QUEUES) {
                queues.remove(queues.keySet().iterator().next()).close();
            }
            queues.put(handle, new OpenQueue(manager, handle.queue(), handle.options(), time));
        }
        return queues.get(handle);
    }

    /** Keeps the message, because MQ cannot read from an offset. */
    Optional<BrowsedMessage> read(String queue, Optional<MessageName> name, int bodyBytes) throws MQException {
        lastRead = Optional.empty();
        lastRead = name.isEmpty() ? browsing(queue).next(bodyBytes) : browsing(queue).read(name.get(), bodyBytes);
        return lastRead;
    }

    BrowsedMessage lastRead() {
        return lastRead.orElseThrow(() -> new IllegalStateException("No message has been read in this session."));
    }

    /** Remembers a transfer, because the answer may be lost on its way to another server, which then asks again. */
    void made(Transfer transfer) {
        lastMade.add(transfer);
        if (lastMade.size() > MAX_REMEMBERED) {
            lastMade.remove(lastMade.iterator().next());
        }
    }

    boolean hasMade(Transfer transfer) {
        return lastMade.contains(transfer);
    }

    boolean isIdleFor(Duration period) {
        return !lock.isLocked() && time.nanos() - lastUsed > period.toNanos();
    }

    /** Leaves the disconnect to a call that is under way: in the middle of a move it would commit the get alone. */
    void close() {
        pace.cancel();
        if (lock.tryLock()) {
            try {
                manager.disconnect();
            } catch (MQException ignored) {
                // the connection is already broken
            } finally {
                lock.unlock();
            }
        }
    }
}
