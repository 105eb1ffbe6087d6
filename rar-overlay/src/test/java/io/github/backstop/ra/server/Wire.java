// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** The network between a client and a queue manager, which can be cut: whoever connects again gets through. */
public final class Wire implements AutoCloseable {
    private final ServerSocket listener;
    private final AtomicLong roundTrips = new AtomicLong();
    private final AtomicLong accepted = new AtomicLong();
    private volatile long heldFrom = Long.MAX_VALUE;
    private volatile int target;
    private final AtomicLong transfersLeft = new AtomicLong();
    private volatile Runnable atCut;
    private volatile boolean refusing;
    private volatile boolean silent;
    private volatile UnaryOperator<byte[]> rewrite = UnaryOperator.identity();
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private final List<Socket> clients = new CopyOnWriteArrayList<>();

    /** @param target TCP port on the loopback address */
    public Wire(int target) {
        this.target = target;
        try {
            listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        daemon(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Leads new connections to another port, as a load balancer does. */
    public void redirect(int port) {
        target = port;
    }

    /** Ends all connections, as both ends see it at once. */
    public void cut() {
        List.copyOf(open).forEach(this::end); // a client may connect again before the last one has ended
    }

    /** Ends one of the open connections. The oldest is 0. */
    public void cut(int connection) {
        end(clients.get(connection));
    }

    /** Loses that transfer from now, counted from 1 in both directions, runs the action and ends all connections. */
    public void cutAt(int transfer, Runnable action) {
        atCut = action;
        transfersLeft.set(transfer);
    }

    /** Ends each new connection at once, or stops doing so. */
    public void refuse(boolean value) {
        refusing = value;
    }

    public int connections() {
        return clients.size();
    }

    /** Counts all connections so far. */
    public long accepted() {
        return accepted.get();
    }

    /** Leaves this connection and all later ones without an answer. The first is 0. */
    public void holdFrom(long connection) {
        heldFrom = connection;
    }

    /** Counts the connections that {@link #holdFrom} has left without an answer. */
    public long held() {
        return Math.max(0, accepted.get() - heldFrom);
    }

    /** Counts how often the queue manager has begun to answer, on any connection. */
    public long roundTrips() {
        return roundTrips.get();
    }

    /** Swallows all bytes, of new connections too, or stops doing so. Nobody sees a connection end. */
    public void silent(boolean value) {
        silent = value;
    }

    /** Swallows all bytes of the connections that are open now, as a firewall does that has lost its state. */
    public void silenceOpenConnections() {
        silenced.addAll(open);
    }

    /** Swallows what the client sends on one of the open connections. The oldest is 0. */
    public void silence(int connection) {
        silenced.add(clients.get(connection));
    }

    /** Replaces a text in passing bytes with another of the same length. */
    public void replace(String text, String replacement) {
        rewrite = bytes -> new String(bytes, StandardCharsets.ISO_8859_1).replace(text, replacement)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                client.setTcpNoDelay(true); // while no cut can close it, or the exception would end the wire
                open.add(client); // before the check, so that a refusal and a cut cannot both miss it
                if (refusing) {
                    end(client);
                    continue;
                }
                clients.add(client);
                if (accepted.getAndIncrement() >= heldFrom) {
                    continue;
                }
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                server.setTcpNoDelay(true);
                open.add(server);
                AtomicBoolean asked = new AtomicBoolean();
                daemon(() -> pass(client, server, () -> asked.set(true)));
                daemon(() -> pass(server, client, () -> roundTrips.addAndGet(asked.getAndSet(false) ? 1 : 0)));
            }
        } catch (IOException e) {
            close(); // the test is over
        }
    }

    private void pass(Socket from, Socket to, Runnable passing) {
        try (from; to) {
            byte[] buffer = new byte[8192];
            for (int read; (read = from.getInputStream().read(buffer)) >= 0;) {
                if (transfersLeft.decrementAndGet() == 0) {
                    atCut.run();
                    cut();
                    return;
                }
                if (!silent && !silenced.contains(from)) {
                    passing.run();
                    to.getOutputStream().write(rewrite.apply(buffer), 0, read);
                }
            }
        } catch (IOException e) {
            // cut
        } finally {
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        open.remove(socket);
        clients.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // it is of no use any more, either way
        }
    }

    private static void daemon(Runnable run) {
        Thread thread = new Thread(run, "wire");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cut();
        PendingBranches.discard(port());
    }
}
