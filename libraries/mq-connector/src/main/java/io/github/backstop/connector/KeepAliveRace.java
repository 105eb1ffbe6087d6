// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.LoginHistory;
import java.util.stream.Stream;

/**
 * In IBM's client 10.0.1.0, the JMS connections of a channel share a keep-alive thread, which each joins with its first
 * session. If the last other one closes just then, the client can throw a NullPointerException before it has sent
 * anything. That must not fail a delivery or a recovery, or make a port wait for its next attempt.
 *
 * <p>The session can also open, and the connection's later close throw without disconnecting. A second close does not
 * help, so that is only logged.
 */
public final class KeepAliveRace {
    private KeepAliveRace() { }

    /** Repeats the call once if it lost that race. */
    public static <T, E extends Exception> T retry(LoginHistory.Call<T, E> call) throws E {
        try {
            return call.call();
        } catch (NullPointerException e) {
            if (Stream.of(e.getStackTrace())
                    .noneMatch(frame -> frame.getClassName().endsWith(".JmsConnectionKeepAliveThread"))) {
                throw e;
            }
            return call.call();
        }
    }
}
