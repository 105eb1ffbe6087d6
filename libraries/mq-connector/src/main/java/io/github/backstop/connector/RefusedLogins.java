// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.LoginHistory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The {@link LoginHistory} of each login of the connectors that share this object. Thread safe. */
public final class RefusedLogins {
    private static final Duration FORGET_AFTER = Duration.ofHours(1);

    private final LongSupplier nanoTime;
    // guarded by this
    private final Map<Login, Kept> histories = new HashMap<>();
    /** Not a WeakHashMap: IBM's connections are maps of their properties, and are equal if those are. */
    private final Map<Integer, List<Opened>> connections = new HashMap<>();
    private long nextCleanUp;

    /** Everything on which a queue manager may base a refusal. Equal values share a limit. */
    public record Login(List<Object> values) {
        @Override
        public String toString() {
            return "a login"; // the values include secrets
        }
    }

    /** With which login, and at which address, a connection was opened. */
    public record Origin(Login login, String address) { }

    private record Kept(LoginHistory history, long until) { }

    private record Opened(WeakReference<Object> connection, Origin origin) { }

    /** The cause of a refusal that did not come from the queue manager. */
    public static final class NotSent extends Exception {
        private static final long serialVersionUID = 1L;

        public NotSent() {
            super("the queue manager " + LoginHistory.PAUSED);
        }

        public static boolean explains(Throwable failure) {
            return LinkedCauses.chain(failure).stream().anyMatch(NotSent.class::isInstance);
        }
    }

    public RefusedLogins() {
        this(System::nanoTime);
    }

    RefusedLogins(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        nextCleanUp = nanoTime.getAsLong();
    }

    public static boolean isRefusal(Throwable failure) {
        return LinkedCauses.chain(failure).stream()
                .anyMatch(cause -> cause instanceof MQException mq && mq.getReason() == CMQC.MQRC_NOT_AUTHORIZED);
    }

    public synchronized LoginHistory of(Login login) {
        long now = nanoTime.getAsLong();
        if (now - nextCleanUp >= 0) {
            nextCleanUp = now + LoginHistory.PAUSE.toNanos();
            histories.values().removeIf(kept -> now - kept.until() > 0);
            connections.values().forEach(same -> same.removeIf(opened -> opened.connection().get() == null));
            connections.values().removeIf(List::isEmpty);
        }
        return histories.compute(login, (key, kept) -> new Kept(kept != null ? kept.history()
                : new LoginHistory(nanoTime, RefusedLogins::isRefusal), now + FORGET_AFTER.toNanos())).history();
    }

    public synchronized void opened(Object connection, Origin origin) {
        connections.computeIfAbsent(System.identityHashCode(connection), hash -> new ArrayList<>())
                .add(new Opened(new WeakReference<>(connection), origin));
    }

    public synchronized Optional<Origin> originOf(Object connection) {
        return connections.getOrDefault(System.identityHashCode(connection), List.of()).stream()
                .filter(opened -> opened.connection().refersTo(connection)).map(Opened::origin).findFirst();
    }
}
