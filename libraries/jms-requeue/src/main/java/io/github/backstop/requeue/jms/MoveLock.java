// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Lets one thread at a time search for and send a message's copy. When a connection breaks during a move, the broker
 * gives the message to another session at once, which would search before the first copy has arrived.
 */
final class MoveLock {
    private static final long MAX_WAIT_SECONDS = 30;
    private static final Map<MoveId, MoveLock> HELD = new ConcurrentHashMap<>();

    private final MoveId id;
    private final CountDownLatch released = new CountDownLatch(1);

    private MoveLock(MoveId id) {
        this.id = id;
    }

    /** Does not wait for ever: a move that hangs on a dead connection must not keep the message from its queue. */
    static MoveLock acquire(MoveId id) {
        MoveLock lock = new MoveLock(id);
        MoveLock previous = HELD.put(id, lock);
        try {
            if (previous != null) {
                previous.released.await(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return lock;
    }

    void release() {
        HELD.remove(id, this);
        released.countDown();
    }
}
