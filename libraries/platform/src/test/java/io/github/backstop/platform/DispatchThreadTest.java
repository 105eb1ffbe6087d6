// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DispatchThreadTest {
    private final List<String> warnings = new ArrayList<>();
    private final DispatchThread watched = new DispatchThread(warnings::add);

    private void callFrom(String name) throws InterruptedException {
        Thread thread = new Thread(watched::noteCurrent, name);
        thread.start();
        thread.join();
    }

    @Test
    void watchesAThreadWithTheKnownName() throws InterruptedException {
        callFrom("DispatchThread: connection 1");
        assertThat(watched.hasEnded()).isTrue();
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsOnceAboutAnotherName() throws InterruptedException {
        callFrom("worker-1");
        callFrom("worker-2");
        assertThat(watched.hasEnded()).isFalse();
        assertThat(warnings).containsExactly("worker-1");
    }
}
