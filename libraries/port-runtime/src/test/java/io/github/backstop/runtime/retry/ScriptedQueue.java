// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A queue whose answers a test sets one by one, for the races and refusals that the simulation does not have. */
final class ScriptedQueue implements MarkedQueue<Found, RuntimeException> {

    final Deque<Found> unmarked = new ArrayDeque<>();
    final Map<String, Found> byId = new HashMap<>();
    final List<String> markedPrivately = new ArrayList<>();
    final List<String> putBacks = new ArrayList<>();
    Removal move = Removal.NOT_DUE;
    Removal putBack = Removal.NOT_DUE;
    Duration lastWait = Duration.ZERO;
    long backouts;
    boolean backlog;

    /** The message arrives, is rolled back, or loses its mark. */
    void show(String id, int backoutCount) {
        byId.put(id, new Found(id, id, backoutCount));
        unmarked.add(byId.get(id));
    }

    @Override
    public Found describe(Found message) {
        return message;
    }

    @Override
    public MessageKey key(Found message) {
        return Examples.key(message.id());
    }

    @Override
    public Found markNext(Duration wait) {
        lastWait = wait;
        return unmarked.poll();
    }

    @Override
    public boolean isAtEnd() {
        return true;
    }

    @Override
    public void markPrivately(Found message) {
        markedPrivately.add(message.id());
    }

    @Override
    public Found findAgain(Found message) {
        return find(message.id());
    }

    @Override
    public Found find(String id) {
        return byId.get(id);
    }

    @Override
    public Removal moveIfDue(Found message) {
        return move;
    }

    @Override
    public Removal putBack(Found message) {
        putBacks.add(message.id());
        return putBack;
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
        return backlog;
    }
}
