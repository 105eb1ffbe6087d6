// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** With a signal that ends no process. ChaosIT sends SIGTERM to real servers. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no SIGWINCH")
class SignalsTest {
    private static final String NAME = "WINCH";

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private Class<?> type;
    private Object signal;

    @BeforeEach
    void installTheJvmsHandler() throws ReflectiveOperationException {
        type = Class.forName("sun.misc.Signal");
        signal = type.getConstructor(String.class).newInstance(NAME);
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        type.getMethod("handle", type, handler).invoke(null, signal, Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {handler}, (self, method, arguments) ->
                        method.getName().equals("handle") ? calls.add("JVM") : self == arguments[0]));
    }

    private List<String> raise() throws ReflectiveOperationException {
        calls.clear();
        type.getMethod("raise", type).invoke(null, signal);
        await().dontCatchUncaughtExceptions().until(() -> calls.contains("JVM"));
        return calls;
    }

    @Test
    void actionsRunBeforeTheJvmsHandlerAndCanBeRemovedInAnyOrder() throws ReflectiveOperationException {
        Runnable removeFirst = Signals.before(NAME, () -> calls.add("first"));
        Runnable removeSecond = Signals.before(NAME, () -> calls.add("second"));
        assertThat(raise()).containsExactly("second", "first", "JVM");

        removeFirst.run();
        assertThat(raise()).containsExactly("second", "JVM");

        removeSecond.run();
        assertThat(raise()).containsExactly("JVM");
    }

    @Test
    void anActionThatFailsDoesNotKeepTheJvmFromEnding() throws ReflectiveOperationException {
        Runnable remove = Signals.before(NAME, () -> {
            throw new IllegalStateException("expected by the test");
        });

        assertThat(raise()).containsExactly("JVM");
        remove.run();
    }
}
