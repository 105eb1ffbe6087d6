// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** After Ctrl-C or SIGTERM, keeps the JVM until the command has ended its unit of work and said what it has done. */
final class Shutdown {
    private static final int LONGEST_SECONDS = 10;

    private final CountDownLatch ended = new CountDownLatch(1);

    Shutdown(Runnable cancel) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            cancel.run();
            try {
                ended.await(LONGEST_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, "dlq shutdown"));
    }

    void release() {
        ended.countDown();
    }
}
