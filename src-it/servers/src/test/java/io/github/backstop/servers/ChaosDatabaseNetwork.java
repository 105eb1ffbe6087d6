// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A loopback proxy between server and database that keeps transactions waiting in their two-phase commit. */
final class ChaosDatabaseNetwork implements AutoCloseable {
    private record Point(String statement, boolean reply) { }

    private final List<Point> points;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Point> wanted = new ConcurrentLinkedQueue<>();
    private final AtomicInteger missing = new AtomicInteger();

    ChaosDatabaseNetwork(DatabaseProduct product, int databasePort) throws IOException {
        points = List.of(new Point(product.prepare, false), new Point(product.prepare, true),
                new Point(product.commit, false), new Point(product.commit, true));
        threads.execute(() -> {
            try {
                while (true) {
                    Link link = new Link(listener.accept());
                    threads.execute(() -> link.serve(databasePort));
                }
            } catch (IOException closed) {
                // the test is over
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Keeps one transaction on either side of its prepare and of its commit, until the database ends the session. */
    void holdCommits() {
        missing.set(points.size());
        wanted.addAll(points);
    }

    boolean isHolding() {
        return missing.get() == 0;
    }

    private final class Link {
        private final Socket client;
        private final Socket database = new Socket();
        private volatile boolean holdsReply;

        Link(Socket client) {
            this.client = client;
        }

        void serve(int databasePort) {
            try (client; database) {
                database.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), databasePort));
                database.setTcpNoDelay(true);
                client.setTcpNoDelay(true);
                threads.execute(this::passRequests);
                passReplies();
            } catch (IOException ended) {
                // the client sees its connection close
            }
        }

        /** The driver writes a statement in one piece, and waits for the reply. */
        private void passRequests() {
            byte[] bytes = new byte[65536];
            try (database) {
                for (int count; (count = client.getInputStream().read(bytes)) >= 0;) {
                    String text = new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
                    Optional<Point> point = wanted.stream().filter(one -> text.contains(one.statement()))
                            .findFirst().filter(wanted::remove);
                    holdsReply = point.isPresent() && point.get().reply();
                    if (point.isEmpty() || holdsReply) {
                        database.getOutputStream().write(bytes, 0, count);
                    } else {
                        missing.decrementAndGet();
                    }
                }
            } catch (IOException ended) {
                // passReplies ends with it
            }
        }

        /** After a held request the client still hears that the database shuts down. */
        private void passReplies() throws IOException {
            byte[] bytes = new byte[65536];
            boolean counted = false;
            for (int count; (count = database.getInputStream().read(bytes)) >= 0;) {
                if (!holdsReply) {
                    client.getOutputStream().write(bytes, 0, count);
                } else if (!counted) {
                    counted = true;
                    missing.decrementAndGet();
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}
