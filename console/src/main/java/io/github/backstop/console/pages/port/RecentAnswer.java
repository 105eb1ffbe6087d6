// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.common.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The latest answer to a question that takes too long to ask at each refresh of a page. Thread safe. */
final class RecentAnswer<T> {
    private static final Duration LONGEST_REST = Duration.ofMinutes(1);
    /** Inquiries are this many times their own duration apart. */
    private static final int REST_FACTOR = 20;

    private volatile T answer;
    private volatile long dueNanos = System.nanoTime();
    // guarded by this
    private CompletableFuture<Void> inquiry = CompletableFuture.completedFuture(null);

    RecentAnswer(T untilAnswered) {
        answer = untilAnswered;
    }

    /** Returns at once, and asks again in the background if that is due. */
    T latest(Supplier<T> question) {
        return System.nanoTime() - dueNanos < 0 ? answer : fresh(question, Duration.ZERO);
    }

    /** Asks again, and returns the earlier answer if the new one is late. */
    T fresh(Supplier<T> question, Duration patience) {
        CompletableFuture<Void> asked = ask(question);
        if (!patience.isZero()) {
            asked.copy().completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS).join();
        }
        return answer;
    }

    private synchronized CompletableFuture<Void> ask(Supplier<T> question) {
        if (inquiry.isDone()) {
            inquiry = CompletableFuture.runAsync(() -> {
                long began = System.nanoTime();
                answer = question.get();
                long ended = System.nanoTime();
                dueNanos = ended + Math.min(LONGEST_REST.toNanos(), (ended - began) * REST_FACTOR);
            }, task -> DaemonThreads.detached("backstop-page-inquiry", task).start());
        }
        return inquiry;
    }
}
