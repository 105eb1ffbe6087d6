// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.asf;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.internal.platform.DispatchThread;
import io.github.backstop.ra.server.AdapterLog;
import org.junit.jupiter.api.Test;

class DispatchThreadTest {
    private final DispatchThread watched = new DispatchThread("orders");

    private void callFrom(String name) throws InterruptedException {
        Thread thread = new Thread(watched::noteCurrent, name);
        thread.start();
        thread.join();
    }

    @Test
    void watchesAThreadWithTheKnownName() throws InterruptedException {
        try (AdapterLog log = new AdapterLog()) {
            callFrom("DispatchThread: connection 1");
            assertThat(watched.hasEnded()).isTrue();
            assertThat(log.lines()).noneMatch(line -> line.startsWith("BSTP1672W port orders"));
        }
    }

    @Test
    void warnsOnceAboutAnotherName() throws InterruptedException {
        try (AdapterLog log = new AdapterLog()) {
            callFrom("worker-1");
            callFrom("worker-2");
            assertThat(watched.hasEnded()).isFalse();
            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP1672W port orders")).singleElement()
                    .asString().contains("worker-1", "engine=BACKSTOP");
        }
    }
}
