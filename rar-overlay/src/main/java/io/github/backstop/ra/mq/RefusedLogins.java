// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.loader.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.io.File;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps the adapter from locking its own account after a password change. Once a login has been refused twice in a
 * row, ports, pools, recovery and the console together try it once a minute; other attempts fail without reaching the
 * queue manager. The first refusal is not enough, because a directory server can fail once.
 *
 * <p>Many ports start or reconnect at the same moment. So unless a login has just been accepted, one caller sends it
 * and the others wait for the answer. Thread safe.
 */
final class RefusedLogins {
    static final Duration PAUSE = Duration.ofMinutes(1);
    static final RefusedLogins SHARED = new RefusedLogins(System::nanoTime);
    /** Several times the delay of a refusal (FAILDLAY), and short, because the first caller may meet a silent host. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
    private static final int REFUSALS_BEFORE_PAUSE = 2;
    private static final Duration FORGET_AFTER = Duration.ofHours(1);

    private final LongSupplier nanoTime;
    // guarded by this
    private final Map<Login, History> histories = new HashMap<>();

    /** Another password, or a file of secrets that has changed, is another login. */
    private record Login(String address, String user, String password, Map<String, String> options, List<Long> files) {
        static Login of(ConnectionSettings settings) {
            return new Login(settings.toString(), settings.userName(), settings.password(), settings.options(),
                    settings.options().keySet().stream().filter(name -> name.endsWith("File")).sorted()
                            .map(name -> new File(settings.options().get(name)).lastModified()).toList());
        }
    }

    /** What is known of one login. Guarded by the outer object. */
    private static final class History {
        int refusals;
        /** That of IBM's own exception for a refused login, unless it has given another. */
        String errorCode = "JMSWMQ2013";
        long pausedUntil;
        long trustedUntil;
        /** Until when callers wait for the answer to an attempt that is under way. */
        long awaitedUntil;
        long keptUntil;
        /** The ports that have started since one of them ended the pause. */
        final Set<String> started = new HashSet<>();
        long startedUntil;

        History(long now) {
            pausedUntil = now;
            trustedUntil = now;
            awaitedUntil = now;
            startedUntil = now;
        }
    }

    /** The refusal of an attempt that was not sent. */
    private static final class Paused extends MQException {
        private static final long serialVersionUID = 1L;

        Paused() {
            super(CMQC.MQCC_FAILED, CMQC.MQRC_NOT_AUTHORIZED, RefusedLogins.class.getSimpleName());
        }

        @Override
        public String getMessage() {
            return "the queue manager refused this login; to keep the account from being locked, it is tried again "
                    + "only once a minute, or when a port is started";
        }
    }

    RefusedLogins(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    <T> T jms(ConnectionSettings settings, ContextLoader.Call<T, JMSException> connect) throws JMSException {
        History history = history(Login.of(settings));
        if (!admit(history)) {
            Paused paused = new Paused();
            JMSException refused = new JMSSecurityException(paused.getMessage(), errorCode(history));
            refused.setLinkedException(paused);
            refused.initCause(paused);
            throw refused;
        }
        return attempt(history, connect);
    }

    <T> T base(ConnectionSettings settings, ContextLoader.Call<T, MQException> connect) throws MQException {
        History history = history(Login.of(settings));
        if (!admit(history)) {
            throw new Paused();
        }
        return attempt(history, connect);
    }

    /**
     * Lets the next attempt through, for a port that is started. Ports that start together share that one attempt. A
     * port that starts again gets another, because somebody may have mended the account meanwhile.
     */
    void allowNext(ConnectionSettings settings, String port) {
        History history = history(Login.of(settings));
        synchronized (this) {
            long now = nanoTime.getAsLong();
            if (now - history.startedUntil >= 0 || history.started.contains(port)) {
                history.started.clear();
                history.startedUntil = now + PAUSE.toNanos();
                history.pausedUntil = now;
            }
            history.started.add(port);
        }
    }

    static boolean wasNotSent(Throwable failure) {
        return Stream.of(failure, failure.getCause()).anyMatch(Paused.class::isInstance);
    }

    private synchronized History history(Login login) {
        long now = nanoTime.getAsLong();
        histories.values().removeIf(old -> now - old.keptUntil > 0);
        History history = histories.computeIfAbsent(login, key -> new History(now));
        history.keptUntil = now + FORGET_AFTER.toNanos();
        return history;
    }

    private <T, E extends Exception> T attempt(History history, ContextLoader.Call<T, E> connect) throws E {
        try {
            T connection = ContextLoader.callAsAdapter(connect);
            accepted(history);
            return connection;
        } catch (Exception e) {
            failed(history, e);
            throw e;
        }
    }

    private synchronized boolean admit(History history) {
        awaitTurn(history);
        long now = nanoTime.getAsLong();
        if (history.refusals >= REFUSALS_BEFORE_PAUSE) {
            if (now - history.pausedUntil < 0) {
                return false;
            }
            history.pausedUntil = now + PAUSE.toNanos(); // one caller tries, not all that wait
        }
        if (now - history.trustedUntil >= 0) {
            history.awaitedUntil = now + LONGEST_WAIT.toNanos();
        }
        return true;
    }

    private void awaitTurn(History history) {
        long limit = nanoTime.getAsLong() + LONGEST_WAIT.toNanos();
        try {
            for (long now = nanoTime.getAsLong(); now - history.awaitedUntil < 0 && now - limit < 0;
                    now = nanoTime.getAsLong()) {
                TimeUnit.NANOSECONDS.timedWait(this, Math.min(history.awaitedUntil - now, limit - now));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void accepted(History history) {
        long now = nanoTime.getAsLong();
        history.refusals = 0;
        history.startedUntil = now;
        history.trustedUntil = now + LONGEST_WAIT.toNanos();
        history.awaitedUntil = now;
        notifyAll();
    }

    private synchronized void failed(History history, Exception failure) {
        long now = nanoTime.getAsLong();
        if (MqFailure.of(failure).reason() == CMQC.MQRC_NOT_AUTHORIZED) {
            history.refusals = Math.min(history.refusals + 1, REFUSALS_BEFORE_PAUSE);
            history.pausedUntil = now + PAUSE.toNanos();
            history.errorCode = failure instanceof JMSException jms ? jms.getErrorCode() : history.errorCode;
        }
        history.trustedUntil = now;
        history.awaitedUntil = now;
        notifyAll();
    }

    private synchronized String errorCode(History history) {
        return history.errorCode;
    }
}
