// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.support;

import io.github.backstop.runtime.retry.MarkedQueue;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import io.github.backstop.runtime.support.QueueModel.Queued;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Function;

/** One consumer's browse handle on a {@link QueueModel}. It never waits, but notes for how long it was asked to. */
final class ModelBrowser implements MarkedQueue<ModelBrowser.Browsed, RuntimeException> {

    /** A message with the backout count that it had when it was browsed. */
    record Browsed(Queued queued, int backoutCount) { }

    long backouts;
    /** The calls to the queue manager, without those that found the queue empty. */
    long roundTrips;
    /** How often no message was unmarked, and the wait that was last asked for then. */
    long emptyBrowses;
    Duration askedWait = Duration.ZERO;

    private final QueueModel queue;
    private final BrowseMarks.Handle handle;
    private final Clock clock;
    private final Function<Queued, Removal> putBack;

    ModelBrowser(QueueModel queue, Clock clock, Function<Queued, Removal> putBack) {
        this.queue = queue;
        this.clock = clock;
        this.putBack = putBack;
        handle = queue.marks.open(queue.available());
    }

    void close() {
        handle.close();
    }

    private Browsed answer(Queued message) {
        roundTrips++;
        return message == null ? null : new Browsed(message, message.backoutCount);
    }

    @Override
    public Found describe(Browsed message) {
        return new Found(message.queued().token, message.queued().id, message.backoutCount());
    }

    @Override
    public MessageKey key(Browsed message) {
        return message.queued().key();
    }

    @Override
    public Browsed markNext(Duration wait) {
        Queued first = handle.markFirst(clock.millis());
        if (first != null) {
            return answer(first);
        }
        emptyBrowses++;
        askedWait = wait;
        return null;
    }

    @Override
    public boolean isAtEnd() {
        return true;
    }

    @Override
    public void markPrivately(Browsed message) {
        roundTrips++;
        handle.mark(message.queued());
    }

    @Override
    public Browsed findAgain(Browsed message) {
        if (!queue.shows(message.queued())) {
            return answer(null);
        }
        handle.unmark(message.queued());
        return answer(message.queued());
    }

    @Override
    public Browsed find(String id) {
        return answer(queue.withId(id).orElse(null));
    }

    /** As in the adapter, a pending move needs the message's content, and so is left to the session. */
    @Override
    public Removal moveIfDue(Browsed message) {
        return Removal.NOT_DUE;
    }

    @Override
    public Removal putBack(Browsed message) {
        return putBack.apply(message.queued());
    }

    @Override
    public long backouts() {
        return backouts;
    }

    @Override
    public boolean receivesDirectly() {
        return true;
    }

    @Override
    public boolean hasBacklog() {
        return false;
    }
}
