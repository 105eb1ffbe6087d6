// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.common.privacy.Quoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.RuntimeMBeanException;

/**
 * Many {@link MBeanCall}s for one server, which travel as one. Each lane has its own threads while the batch runs, so
 * calls that hang hold up no other lane.
 */
final class CallBatch {
    private static final String METHOD = "batch";
    /** The second element of every request. */
    private static final String NAME = "io.github.backstop:type=Batch";
    /** Of one lane. Each call may open a connection to a queue manager. */
    private static final int CALLS_AT_ONCE = 8;
    /** For the batch to be stored, and for its reply to come back. */
    private static final Duration TRAVEL = Duration.ofSeconds(4);

    private final List<String> lanes = new ArrayList<>();
    private final List<Object[]> requests = new ArrayList<>();
    private final List<CompletableFuture<Object[]>> replies = new ArrayList<>();

    /** Returns its reply, which stays incomplete if the call hangs. */
    CompletableFuture<Object[]> add(String lane, Object[] request) {
        CompletableFuture<Object[]> reply = new CompletableFuture<>();
        lanes.add(lane);
        requests.add(request);
        replies.add(reply);
        return reply;
    }

    /** Carries out another server's batch or single call, which has waited that long, and returns the reply. */
    static Object[] answer(Object[] request, MBeanServer jmx, Duration age) {
        if (!METHOD.equals(request[0])) {
            return MBeanCall.answer(request, jmx);
        }
        long deadline = System.nanoTime() + Duration.ofMillis((Long) request[2]).minus(age).toNanos();
        String[] lanes = (String[]) request[3];
        Object[][] calls = (Object[][]) request[4];
        CallBatch batch = new CallBatch();
        List<CompletableFuture<Object[]>> replies =
                IntStream.range(0, calls.length).mapToObj(i -> batch.add(lanes[i], calls[i])).toList();
        batch.runHere(jmx, deadline);
        return MBeanCall.returned(replies.stream().map(reply -> reply.getNow(null)).toArray(Object[][]::new));
    }

    /** @param deadline by {@link System#nanoTime} */
    void runHere(MBeanServer jmx, long deadline) {
        runEach(request -> MBeanCall.answer(request, jmx), lanes, deadline);
    }

    /** @param server answers a request */
    void runOn(UnaryOperator<Object[]> server, long deadline) throws JMException {
        long millis = Duration.ofNanos(deadline - System.nanoTime()).minus(TRAVEL).toMillis();
        Object[] reply = server.apply(new Object[] {METHOD, NAME, millis, lanes.toArray(String[]::new),
            requests.toArray(Object[][]::new)});
        Object[][] answers = (Object[][]) MBeanCall.result(reply);
        for (int i = 0; i < answers.length; i++) {
            if (answers[i] != null) {
                replies.get(i).complete(answers[i]);
            }
        }
    }

    /** Gives the failure as the reply to each call that has none. */
    void fail(Exception failure) {
        replies.forEach(reply -> reply.complete(refusal(failure)));
    }

    private static Object[] refusal(Exception failure) {
        Throwable cause = failure instanceof RuntimeMBeanException relayed ? relayed.getCause() : failure;
        return MBeanCall.refusal(Quoting.sentenceOf(cause));
    }

    private void runEach(UnaryOperator<Object[]> server, List<String> laneOfEach, long deadline) {
        Map<String, ExecutorService> threads = new HashMap<>();
        try {
            for (int i = 0; i < requests.size(); i++) {
                int index = i;
                threads.computeIfAbsent(laneOfEach.get(i),
                        lane -> Executors.newFixedThreadPool(CALLS_AT_ONCE, CallBatch::thread))
                        .execute(() -> call(server, index, deadline));
            }
        } finally {
            // An interrupt could harm a connection that IBM's client shares with a port.
            threads.values().forEach(ExecutorService::shutdown);
        }
        await(deadline);
    }

    static Thread thread(Runnable task) {
        return DaemonThreads.inheriting("backstop-check", task);
    }

    private void call(UnaryOperator<Object[]> server, int index, long deadline) {
        if (System.nanoTime() - deadline >= 0) {
            return;
        }
        try {
            replies.get(index).complete(server.apply(requests.get(index)));
        } catch (RuntimeException failure) {
            replies.get(index).complete(refusal(failure));
        }
    }

    /** Waits until each call has its reply, or the time is up. */
    void await(long deadline) {
        try {
            for (CompletableFuture<Object[]> reply : replies) {
                reply.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException late) {
            // The caller sees which replies are missing.
        }
    }
}
