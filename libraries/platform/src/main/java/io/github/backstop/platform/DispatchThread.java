// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The thread on which IBM's client runs a connection consumer. If the connection's socket breaks while that thread
 * waits for a session, it can end without telling the exception listener.
 *
 * <p>The client takes the thread from a pool and names it after the connection for as long as it serves that. Watching
 * the name costs no MQ call and no conversation. A thread that is named in another way is not watched, and
 * causes one warning.
 */
public final class DispatchThread {

    private record Seen(Thread thread, String name) { }

    private final Consumer<String> unknownName;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile Seen last;

    /** @param unknownName gets the first name that is not of the known form */
    public DispatchThread(Consumer<String> unknownName) {
        this.unknownName = unknownName;
    }

    /** Call it from the client's callback. */
    public void noteCurrent() {
        Thread thread = Thread.currentThread();
        String name = thread.getName();
        boolean known = name.startsWith("DispatchThread");
        last = known ? new Seen(thread, name) : null;
        if (!known && !warned.getAndSet(true)) {
            unknownName.accept(name);
        }
    }

    /** Call it after closing the consumer, whose thread then ends on purpose. */
    public void forget() {
        last = null;
    }

    public boolean hasEnded() {
        Seen seen = last;
        return seen != null && !(seen.thread().isAlive() && seen.thread().getName().equals(seen.name()));
    }
}
