// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import io.github.backstop.testing.network.Relay;
import java.util.concurrent.CompletableFuture;

/** Relays the server's connections to the queue manager, and can hold their traffic to keep a request pending. */
final class Network extends Relay {
    private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    Network(int queueManagerPort) {
        super(queueManagerPort);
    }

    void whileHeld(Runnable steps) {
        released = new CompletableFuture<>();
        try {
            steps.run();
        } finally {
            released.complete(null);
        }
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            byte[] bytes = pipe.read();
            released.join();
            pipe.write(bytes);
        };
    }
}
