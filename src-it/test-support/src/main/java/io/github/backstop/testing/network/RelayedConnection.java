// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** One client's connection through a {@link Relay}. */
public final class RelayedConnection {
    private final Socket client;
    private final Socket server;
    private final AtomicLong roundTrips;
    private final Consumer<RelayedConnection> whenCut;
    private final AtomicBoolean asked = new AtomicBoolean();

    RelayedConnection(Socket client, Socket server, AtomicLong roundTrips, Consumer<RelayedConnection> whenCut) {
        this.client = client;
        this.server = server;
        this.roundTrips = roundTrips;
        this.whenCut = whenCut;
    }

    List<Pipe> connect(int port) throws IOException {
        server.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return List.of(new Pipe(this, client, server), new Pipe(this, server, client));
    }

    void countTransfer(boolean fromClient) {
        if (asked.getAndSet(fromClient) && !fromClient) {
            roundTrips.incrementAndGet();
        }
    }

    public Socket client() {
        return client;
    }

    public Socket server() {
        return server;
    }

    /** Closes both sockets. */
    public void cut() {
        try (client; server) {
            whenCut.accept(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
