// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import io.github.backstop.testing.network.Relay;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** The network between a client and a queue manager, which can be cut: whoever connects again gets through. */
public final class Wire extends Relay {
    private final AtomicLong transfersLeft = new AtomicLong();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private volatile Runnable atTransfer;
    private volatile boolean cuts;
    private volatile boolean silent;
    private volatile UnaryOperator<byte[]> rewrite = UnaryOperator.identity();

    /** @param target TCP port on the loopback address */
    public Wire(int target) {
        super(target);
    }

    /** Ends one of the open connections. The oldest is 0. */
    public void cut(int connection) {
        links().get(connection).cut();
    }

    /** Loses that transfer from now, counted from 1 in both directions, runs the action and ends all connections. */
    public void cutAt(int transfer, Runnable action) {
        atTransfer = action;
        cuts = true;
        transfersLeft.set(transfer);
    }

    /** Holds that transfer from now, counted from 1 in both directions, until the action has run. */
    public void holdAt(int transfer, Runnable action) {
        atTransfer = action;
        cuts = false;
        transfersLeft.set(transfer);
    }

    /** Swallows all bytes, of new connections too, or stops doing so. Nobody sees a connection end. */
    public void silent(boolean value) {
        silent = value;
    }

    /** Swallows all bytes of the connections that are open now, as a firewall does that has lost its state. */
    public void silenceOpenConnections() {
        links().forEach(link -> silenced.addAll(List.of(link.client(), link.server())));
    }

    /** Swallows what the client sends on one of the open connections. The oldest is 0. */
    public void silence(int connection) {
        silenced.add(links().get(connection).client());
    }

    /** Replaces a text in passing bytes with another of the same length. */
    public void replace(String text, String replacement) {
        rewrite = bytes -> new String(bytes, StandardCharsets.ISO_8859_1).replace(text, replacement)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            byte[] bytes = pipe.read();
            boolean due = transfersLeft.decrementAndGet() == 0;
            if (due) {
                atTransfer.run();
            }
            if (due && cuts) {
                cut();
            } else if (!silent && !silenced.contains(pipe.from())) {
                pipe.write(rewrite.apply(bytes));
            }
        };
    }

    @Override
    public void close() {
        super.close();
        PendingBranches.discard(port());
    }
}
