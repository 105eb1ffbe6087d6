// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.SelectorCheck;
import io.github.backstop.ra.inbound.TrialQueue;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.PortWork;
import io.github.backstop.runtime.retry.Trial;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Carries out the steps of a {@link Trial} through IBM's adapter, which cannot be asked for one message. So the port
 * finds the message itself, and activates the adapter with a selector for its id and its present backout count. After
 * a rollback the adapter no longer sees that message, and so can neither deliver it again nor move it. Where selectors
 * are faulty, the adapter gets the id alone, and the endpoint refuses a second delivery.
 */
final class SelectingTrial implements AutoCloseable {
    /** Longer than the default MARKINT, for which another consumer's mark can hide the message. */
    private static final Duration UNTIL_OFFERED = Duration.ofSeconds(7);

    private final OwnConnection own;
    private final Activation activation;
    private final Trial trial;
    private final AdapterConsumer consumer;
    private final PortWork work;
    private final Function<DeliveryObserver, AdapterConsumer.Endpoints> endpoints;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    SelectingTrial(OwnConnection own, Activation activation, Trial trial, AdapterConsumer consumer, PortWork work,
                   Function<DeliveryObserver, AdapterConsumer.Endpoints> endpoints) {
        this.own = own;
        this.activation = activation;
        this.trial = trial;
        this.consumer = consumer;
        this.work = work;
        this.endpoints = endpoints;
    }

    void start() {
        OwnThreads.start("trial", own.port, this::run);
    }

    private void run() {
        try (SelectedMessages messages = new SelectedMessages(own)) {
            TrialQueue queue = new TrialQueue(new SelectorCheck(own.port, own.connections, own.queue), own.selector,
                    true, activation, trial);
            while (!closed.isDone() && queue.nextStep()) {
                step(messages, queue);
            }
        } catch (Exception | LinkageError e) {
            activation.connectionLost(e instanceof ExecutionException ? e.getCause() : e);
        } finally {
            trial.giveUp(Trial.Result.STILL_FAILING);
        }
    }

    private void step(SelectedMessages messages, TrialQueue queue) throws Exception {
        for (String selector : queue.selectors()) {
            Optional<SelectedMessages.Found> found = messages.first(selector);
            if (found.isPresent()) {
                deliver(JmsLookup.selector(found.get().id(),
                        JmsLookup.below(found.get().backoutCount() + 1, own.selector)));
                return;
            }
        }
        Optional<String> browsed = queue.afterMiss();
        if (browsed.isPresent()) {
            deliver(browsed.get());
        }
    }

    /** If another server takes the message first, the trial repeats the step. */
    private void deliver(String selector) throws Exception {
        Step step = new Step();
        FutureTask<Void> opening = new FutureTask<>(() -> {
            open(selector, step);
            return null;
        });
        CompletableFuture<Void> opened = CompletableFuture.runAsync(opening, work::execute);
        CompletableFuture.anyOf(opened, closed).get();
        if (opened.isDone()) {
            opening.get();
            if (activation.time().completes(CompletableFuture.anyOf(step.arrived, closed), UNTIL_OFFERED)) {
                CompletableFuture.anyOf(step.ended, closed).get();
            }
            closeStep();
        }
    }

    private synchronized void open(String selector, Step step) throws Exception {
        if (!closed.isDone()) {
            consumer.open(Optional.of(selector), endpoints.apply(step));
        }
    }

    /** Once the trial is closed, the consumer may be a later life's. */
    private synchronized void closeStep() throws Exception {
        if (!closed.isDone()) {
            consumer.close();
        }
    }

    /** Waits for a call of the adapter that is under way. Its consumer is then the caller's to close. */
    @Override
    public synchronized void close() {
        closed.complete(null);
    }

    /** One delivery. A put-back or a twin would match the selector again. */
    private final class Step implements DeliveryObserver {
        final CompletableFuture<Void> arrived = new CompletableFuture<>();
        final CompletableFuture<Void> ended = new CompletableFuture<>();

        @Override
        public boolean offered() {
            return !arrived.isDone();
        }

        @Override
        public void arrived() {
            trial.deliverOnThisThread();
            arrived.complete(null);
        }

        @Override
        public void ended() {
            ended.complete(null);
        }
    }
}
