// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.network;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP relay on the loopback address. A subclass reads, changes or holds the traffic through its {@link #hook}. */
public class Relay implements AutoCloseable {
    /** What becomes of one connection's traffic. Each direction calls it from a thread of its own. */
    public interface Hook {
        /** Reads the next piece, and usually writes it. It is called again until it throws. */
        void carry(Pipe pipe) throws IOException;

        /** Called once when the direction has ended. By default, both sides then see the connection close. */
        default void ended(Pipe pipe) throws IOException {
            pipe.link().cut();
        }
    }

    /** Creates an unconnected socket for the way to the target. */
    public interface SocketSource {
        Socket create() throws IOException;
    }

    private final ServerSocket listener;
    private final SocketSource sockets;
    private final List<RelayedConnection> links = new CopyOnWriteArrayList<>();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong roundTrips = new AtomicLong();
    private volatile int target;
    private volatile boolean refusing;
    private volatile long heldFrom = Long.MAX_VALUE;

    /** @param target a port on the loopback address */
    public Relay(int target) {
        this(target, listen(), Socket::new);
    }

    /** With TLS sockets it is the peer of both sides, so that a hook can read the traffic. */
    @SuppressWarnings("this-escape") // nobody connects before the constructor has returned
    public Relay(int target, ServerSocket listener, SocketSource sockets) {
        this.target = target;
        this.listener = listener;
        this.sockets = sockets;
        inBackground(this::accept);
    }

    /** Called for each new connection. */
    protected Hook hook() {
        return pipe -> pipe.write(pipe.read());
    }

    public final int port() {
        return listener.getLocalPort();
    }

    /** Leads new connections to another port, as a load balancer does. */
    public final void redirect(int port) {
        target = port;
    }

    /** Ends each new connection at once, or stops doing so. */
    public final void refuse(boolean value) {
        refusing = value;
    }

    /** Leaves this connection and all later ones without an answer. The first is 0. */
    public final void holdFrom(long connection) {
        heldFrom = connection;
    }

    /** Counts the connections that {@link #holdFrom} has left without an answer. */
    public final long held() {
        return Math.max(0, accepted.get() - heldFrom);
    }

    /** Counts all connections so far, except the refused ones. */
    public final long accepted() {
        return accepted.get();
    }

    /** Returns the open connections, the oldest first. */
    public final List<RelayedConnection> links() {
        return List.copyOf(links);
    }

    public final int connections() {
        return links.size();
    }

    /** Counts each time that a socket turns from asking to answering, so conversations that overlap count once. */
    public final long roundTrips() {
        return roundTrips.get();
    }

    /** Ends all open connections, and both sides see that at once. */
    public final void cut() {
        links().forEach(RelayedConnection::cut);
    }

    private void accept() {
        try {
            while (true) {
                open(new RelayedConnection(listener.accept(), sockets.create(), roundTrips, links::remove));
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    private void open(RelayedConnection link) {
        links.add(link); // before the check, so that a refusal and a cut cannot both miss it
        if (refusing) {
            link.cut();
        } else if (accepted.getAndIncrement() < heldFrom) {
            try {
                Hook hook = hook();
                link.connect(target).forEach(pipe -> inBackground(() -> run(hook, pipe)));
            } catch (IOException targetIsDown) {
                link.cut();
            }
        }
    }

    private static void run(Hook hook, Pipe pipe) {
        try (Closeable end = () -> hook.ended(pipe)) {
            while (true) {
                hook.carry(pipe);
            }
        } catch (IOException closed) {
            // a closed socket is how each direction ends
        }
    }

    private static ServerSocket listen() {
        try {
            return new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        refusing = true;
        try {
            listener.close();
            cut();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
