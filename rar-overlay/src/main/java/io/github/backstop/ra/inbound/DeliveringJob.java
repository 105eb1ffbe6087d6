// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.support.AdapterMessage;

/** Delivers what a finder has found for a session, on a thread of the server. */
final class DeliveringJob implements Dispatcher.Job {
    private final DeliveryLoop loop;
    private final PooledSession session;
    private final Fetch fetch;

    DeliveringJob(DeliveryLoop loop, PooledSession session, Fetch fetch) {
        this.loop = loop;
        this.session = session;
        this.fetch = fetch;
    }

    @Override
    public boolean run() {
        return loop.deliver(session, fetch);
    }

    /** The session keeps its message, which a later one would otherwise overtake. */
    @Override
    public boolean rejected(Throwable cause) {
        if (loop.isOpen()) {
            AdapterMessage.NO_THREAD.log(loop.source().port(), cause);
            loop.activation.noThread(cause);
        }
        return false;
    }

    @Override
    public void abandoned() {
        loop.use(session, () -> {
            fetch.finished();
            return true; // nobody takes it again, and it closes with the connection
        });
    }
}
