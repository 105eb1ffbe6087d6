// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.network.Pipe;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A loopback proxy between server and database that keeps transactions waiting in their two-phase commit. */
final class ChaosDatabaseNetwork extends Relay {
    private record Point(String statement, boolean reply) { }

    private final List<Point> points;
    private final Queue<Point> wanted = new ConcurrentLinkedQueue<>();
    private final AtomicInteger missing = new AtomicInteger();

    ChaosDatabaseNetwork(DatabaseProduct product, int databasePort) {
        super(databasePort);
        points = List.of(new Point(product.prepare, false), new Point(product.prepare, true),
                new Point(product.commit, false), new Point(product.commit, true));
    }

    /** Keeps one transaction on either side of its prepare and of its commit, until the database ends the session. */
    void holdCommits() {
        missing.set(points.size());
        wanted.addAll(points);
    }

    boolean isHolding() {
        return missing.get() == 0;
    }

    @Override
    protected Hook hook() {
        return new Session();
    }

    private final class Session implements Hook {
        private volatile boolean holdsReply;
        private boolean counted;

        /** After a held request the client still hears that the database shuts down. */
        @Override
        public void carry(Pipe pipe) throws IOException {
            byte[] bytes = pipe.read();
            if (pipe.isFromClient()) {
                request(pipe, bytes);
            } else if (!holdsReply) {
                pipe.write(bytes);
            } else if (!counted) {
                counted = true;
                missing.decrementAndGet();
            }
        }

        /** The driver writes a statement in one piece, and waits for the reply. */
        private void request(Pipe pipe, byte[] bytes) throws IOException {
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            Optional<Point> point = wanted.stream().filter(one -> text.contains(one.statement()))
                    .findFirst().filter(wanted::remove);
            holdsReply = point.isPresent() && point.get().reply();
            if (point.isEmpty() || holdsReply) {
                pipe.write(bytes);
            } else {
                missing.decrementAndGet();
            }
        }
    }
}
