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
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps the adapter from locking its own account after a password change. Once a login has been refused twice in a
 * row, ports, pools, recovery and the console together try it once a minute; other attempts fail without reaching the
 * queue manager. The first refusal is not enough, because a directory server can fail once. Thread safe.
 */
final class RefusedLogins {
    static final Duration PAUSE = Duration.ofMinutes(1);
    static final RefusedLogins SHARED = new RefusedLogins(System::nanoTime);
    private static final int REFUSALS_BEFORE_PAUSE = 2;
    private static final Duration FORGET_AFTER = Duration.ofHours(1);

    private final LongSupplier nanoTime;
    // guarded by this
    private final Map<Login, Refusal> refusals = new HashMap<>();

    /** Another password, or a file of secrets that has changed, is another login. */
    private record Login(String address, String user, String password, Map<String, String> options, List<Long> files) {
        static Login of(ConnectionSettings settings) {
            return new Login(settings.toString(), settings.userName(), settings.password(), settings.options(),
                    settings.options().keySet().stream().filter(name -> name.endsWith("File")).sorted()
                            .map(name -> new File(settings.options().get(name)).lastModified()).toList());
        }
    }

    private record Refusal(int count, long lastAttempt, String errorCode) { }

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
        Login login = Login.of(settings);
        if (!admit(login)) {
            Paused paused = new Paused();
            JMSException refused = new JMSSecurityException(paused.getMessage(), errorCode(login));
            refused.setLinkedException(paused);
            refused.initCause(paused);
            throw refused;
        }
        return attempt(login, connect);
    }

    <T> T base(ConnectionSettings settings, ContextLoader.Call<T, MQException> connect) throws MQException {
        Login login = Login.of(settings);
        if (!admit(login)) {
            throw new Paused();
        }
        return attempt(login, connect);
    }

    /** Lets the next attempt through. */
    synchronized void allowNext(ConnectionSettings settings) {
        refusals.computeIfPresent(Login.of(settings), (login, last) ->
                new Refusal(last.count(), nanoTime.getAsLong() - PAUSE.toNanos(), last.errorCode()));
    }

    static boolean wasNotSent(Throwable failure) {
        return Stream.of(failure, failure.getCause()).anyMatch(Paused.class::isInstance);
    }

    private <T, E extends Exception> T attempt(Login login, ContextLoader.Call<T, E> connect) throws E {
        try {
            T connection = ContextLoader.callAsAdapter(connect);
            accepted(login);
            return connection;
        } catch (Exception e) {
            if (MqFailure.of(e).reason() == CMQC.MQRC_NOT_AUTHORIZED) {
                refused(login, e instanceof JMSException jms ? jms.getErrorCode() : errorCode(login));
            }
            throw e;
        }
    }

    private synchronized boolean admit(Login login) {
        Refusal last = refusals.get(login);
        if (last == null || last.count() < REFUSALS_BEFORE_PAUSE) {
            return true;
        }
        long now = nanoTime.getAsLong();
        if (now - last.lastAttempt() < PAUSE.toNanos()) {
            return false;
        }
        refusals.put(login, new Refusal(last.count(), now, last.errorCode())); // one caller tries, not all that wait
        return true;
    }

    private synchronized void accepted(Login login) {
        refusals.remove(login);
    }

    private synchronized void refused(Login login, String errorCode) {
        long now = nanoTime.getAsLong();
        refusals.values().removeIf(old -> now - old.lastAttempt() > FORGET_AFTER.toNanos());
        refusals.put(login, new Refusal(refusals.containsKey(login) ? REFUSALS_BEFORE_PAUSE : 1, now, errorCode));
    }

    /** Returns the code of IBM's own exception for a refused login, unless it has given another. */
    private synchronized String errorCode(Login login) {
        return refusals.containsKey(login) ? refusals.get(login).errorCode() : "JMSWMQ2013";
    }
}
