// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A loopback proxy to the database that holds back chosen statements or their replies. */
public final class Network implements AutoCloseable {
    /** What becomes of a new connection. */
    public enum Mode { OPEN, REFUSING, SILENT }

    public record Interrupted(String statement, Hold hold, Future<Integer> code) { }

    private interface Task {
        void run() throws IOException;
    }

    /** One statement that does not arrive, or whose reply does not. */
    public static final class Hold {
        private final String statement;
        private final boolean reply;
        private final CompletableFuture<Void> reached = new CompletableFuture<>();
        private volatile Link link;
        private volatile byte[] request;

        private Hold(String statement, boolean reply) {
            this.statement = statement;
            this.reply = reply;
        }

        void await() throws Exception {
            reached.get(2, TimeUnit.MINUTES);
        }

        /** The database does not notice. */
        public void cut() throws IOException {
            link.client.close();
        }

        /** Lets the statement arrive after all, if its session still exists, and waits for the session's end. */
        public void deliverLate() throws Exception {
            try {
                link.database.getOutputStream().write(request);
                link.database.shutdownOutput();
            } catch (IOException sessionEnded) {
                // then it cannot arrive
            }
            link.ended.get(2, TimeUnit.MINUTES);
        }
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Hold> holds = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile Mode mode = Mode.OPEN;

    public Network(int databasePort) throws IOException {
        inBackground(() -> {
            while (!listener.isClosed()) {
                accept(listener.accept(), databasePort);
            }
        });
    }

    public int port() {
        return listener.getLocalPort();
    }

    public void set(Mode next) {
        mode = next;
    }

    /** Starts the call, and returns once it waits for the reply to the statement. */
    public Interrupted interrupt(String statement, boolean acted, Branch.Call call) throws Exception {
        Hold hold = new Hold(statement, acted);
        holds.add(hold);
        FutureTask<Integer> code = new FutureTask<>(() -> Branch.codeOf(call));
        new Thread(code).start();
        hold.await();
        return new Interrupted(statement + (acted ? ", reply" : ", request"), hold, code);
    }

    /** Returns the call's XA code. */
    public int cutBefore(String statement, Branch.Call call) throws Exception {
        Interrupted interrupted = interrupt(statement, false, call);
        interrupted.hold().cut();
        return interrupted.code().get();
    }

    public void cutAll() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void accept(Socket client, int databasePort) throws IOException {
        Mode now = mode;
        sockets.add(client);
        if (now == Mode.REFUSING) {
            client.close();
        } else if (now == Mode.OPEN) {
            inBackground(() -> {
                try (client; Socket database = new Socket(InetAddress.getLoopbackAddress(), databasePort)) {
                    sockets.add(database);
                    Link link = new Link(client, database);
                    inBackground(link::sendRequests);
                    link.sendReplies();
                }
            });
        }
    }

    private final class Link {
        private final Socket client;
        private final Socket database;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile Hold held;

        Link(Socket client, Socket database) throws IOException {
            this.client = client;
            this.database = database;
            client.setTcpNoDelay(true);
            database.setTcpNoDelay(true);
        }

        void sendRequests() throws IOException {
            for (byte[] request = next(client); request.length > 0 && held == null; request = next(client)) {
                String text = new String(request, StandardCharsets.ISO_8859_1);
                Hold hold = holds.stream().filter(one -> text.contains(one.statement)).findFirst().orElse(null);
                if (hold != null) {
                    holds.remove(hold);
                    hold.link = this;
                    hold.request = request;
                    held = hold;
                }
                if (hold == null || hold.reply) {
                    database.getOutputStream().write(request);
                } else {
                    hold.reached.complete(null);
                }
            }
            if (held == null) {
                database.shutdownOutput();
            }
        }

        void sendReplies() throws IOException {
            try {
                for (byte[] reply = next(database); reply.length > 0; reply = next(database)) {
                    if (held != null && held.reply) {
                        held.reached.complete(null);
                    } else {
                        client.getOutputStream().write(reply);
                    }
                }
            } finally {
                ended.complete(null);
            }
        }
    }

    /** The driver writes a statement in one piece. Empty at the end. */
    private static byte[] next(Socket from) throws IOException {
        byte[] buffer = new byte[8192];
        return Arrays.copyOf(buffer, Math.max(0, from.getInputStream().read(buffer)));
    }

    private static void inBackground(Task task) {
        new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // a closed socket is how each of them ends
            }
        }, "network").start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cutAll();
    }
}
