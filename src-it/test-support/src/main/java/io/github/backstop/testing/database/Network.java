// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import io.github.backstop.testing.network.Pipe;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** A loopback proxy to the database that holds back chosen statements or their replies. */
public final class Network extends Relay {
    /** What becomes of a new connection. */
    public enum Mode { OPEN, REFUSING, SILENT }

    public record Interrupted(String statement, Hold hold, Future<Integer> code) { }

    /** One statement that does not arrive, or whose reply does not. */
    public static final class Hold {
        private final String statement;
        private final boolean reply;
        private final CompletableFuture<Void> reached = new CompletableFuture<>();
        private volatile Pipe requests;
        private volatile Session session;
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
            requests.from().close();
        }

        /** Lets the statement arrive after all, if its session still exists, and waits for the session's end. */
        public void deliverLate() throws Exception {
            try {
                requests.write(request);
                requests.to().shutdownOutput();
            } catch (IOException sessionEnded) {
                // then it cannot arrive
            }
            session.ended.get(2, TimeUnit.MINUTES);
        }
    }

    private final List<Hold> holds = new CopyOnWriteArrayList<>();

    public Network(int databasePort) {
        super(databasePort);
    }

    public void set(Mode next) {
        refuse(next == Mode.REFUSING);
        holdFrom(next == Mode.SILENT ? 0 : Long.MAX_VALUE);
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

    @Override
    protected Hook hook() {
        return new Session();
    }

    private final class Session implements Hook {
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile Hold held;

        @Override
        public void carry(Pipe pipe) throws IOException {
            byte[] bytes = pipe.read();
            if (pipe.isFromClient()) {
                request(pipe, bytes);
            } else if (held != null && held.reply) {
                held.reached.complete(null);
            } else {
                pipe.write(bytes);
            }
        }

        /** The driver writes a statement in one piece. Nothing follows a held one. */
        private void request(Pipe pipe, byte[] request) throws IOException {
            if (held != null) {
                return;
            }
            String text = new String(request, StandardCharsets.ISO_8859_1);
            Hold hold = holds.stream().filter(one -> text.contains(one.statement)).findFirst().orElse(null);
            if (hold != null) {
                holds.remove(hold);
                hold.requests = pipe;
                hold.session = this;
                hold.request = request;
                held = hold;
            }
            if (hold == null || hold.reply) {
                pipe.write(request);
            } else {
                hold.reached.complete(null);
            }
        }

        @Override
        public void ended(Pipe pipe) throws IOException {
            if (!pipe.isFromClient()) {
                ended.complete(null);
                pipe.link().cut();
            } else if (held == null) {
                pipe.to().shutdownOutput();
            }
        }
    }
}
