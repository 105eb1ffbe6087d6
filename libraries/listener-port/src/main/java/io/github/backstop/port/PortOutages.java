// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.internal.poison.Blame;
import io.github.backstop.port.internal.poison.Evidence;
import io.github.backstop.port.internal.poison.FailureCounts;
import io.github.backstop.port.internal.poison.FailureCounts.Reason;
import io.github.backstop.port.internal.poison.FailureRecord;
import io.github.backstop.port.internal.poison.MessageKey;
import io.github.backstop.port.internal.poison.PoisonPolicy;
import io.github.backstop.port.internal.poison.RecentOutcomes;
import io.github.backstop.port.internal.poison.Suspect;
import io.github.backstop.port.internal.poison.Trial;
import io.github.backstop.port.internal.poison.Verdict;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.RetryPolicy;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.state.PortState.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Pauses a port while its environment fails, and resumes it. A paused port is RECOVERING with its consumer closed. Each
 * attempt opens a consumer with one session for a {@link Trial}. The public methods and those for
 * {@link Activation} take the port's lock; the others are called under it.
 */
public final class PortOutages {
    /**
     * A pause as operators see it.
     *
     * @param nextAttempt empty while an attempt is running
     */
    public record Status(Instant since, String cause, int failedAttempts, Optional<Instant> nextAttempt) { }

    /** From the failure that began a pause until the port resumes or stops. */
    private static final class Pause {
        final Instant since;
        final FailedDelivery first;
        final Suspect firstSuspect;
        final Map<MessageKey, Suspect> excused = new LinkedHashMap<>();
        FailedDelivery last;
        int attempt; // 0 while the outage is only suspected
        Instant nextAttempt;

        Pause(Instant since, FailedDelivery first, Suspect firstSuspect) {
            this.since = since;
            this.first = first;
            this.firstSuspect = firstSuspect;
            last = first;
        }
    }

    private static final int MAX_EXCUSED = 10_000;
    /** Within what a closing port waits beyond drainTimeout. */
    private static final Duration PUT_BACKS_AT_SHUTDOWN = Duration.ofSeconds(3);

    private final GuardedState guarded;
    private final Consumer consumer;
    private final FailureCounts counts;
    private final RecentOutcomes recent;

    private Activation activation; // the latest, also after it has ended
    private int threshold;
    private Pause pause;
    private int waits; // since the last success; each doubles the next
    private long outages;

    PortOutages(GuardedState guarded, Consumer consumer) {
        this.guarded = guarded;
        this.consumer = consumer;
        counts = guarded.deliveries.record.counts();
        recent = new RecentOutcomes(counts);
    }

    /** Returns the present pause. The short check of a suspected outage is none. */
    public Optional<Status> status() {
        return guarded.read(() -> Optional.ofNullable(pause).filter(now -> now.attempt > 0).map(now -> new Status(
                now.since, now.last.cause().line(), now.attempt - 1, Optional.ofNullable(now.nextAttempt))));
    }

    /** Returns how many pauses have begun since the port was opened. */
    public long count() {
        return guarded.read(() -> outages);
    }

    /**
     * Makes the next attempt at once.
     *
     * @throws IllegalStateException if the port is not paused
     */
    public void tryNow() {
        guarded.change(() -> {
            requirePause();
            if (pause.nextAttempt != null) {
                consumer.reopen();
            }
        });
    }

    /**
     * Resumes the port. Every failure counts against its message until one succeeds.
     *
     * @throws IllegalStateException if the port is not paused
     */
    public void dismiss() {
        guarded.change(() -> {
            requirePause();
            recent.overrule();
            resume();
        });
    }

    private void requirePause() {
        if (pause == null) {
            throw new IllegalStateException("port " + guarded.identity.name() + " is not paused by an outage; it is "
                    + guarded.state().kind());
        }
    }

    boolean isPaused() {
        return pause != null;
    }

    /** In a run of poison, a second session would take each failed message before it could be put back. */
    boolean needsOneSession() {
        return pause != null || (recent.isInRun() && putsBack());
    }

    /** Call it at each start, with the settings just read. */
    void configure(PortSettings settings) {
        if (!settings.outageDetection()) {
            guarded.deliveries.detection = PoisonPolicy.Detection.OFF;
            forget();
        } else {
            guarded.deliveries.detection = consumer.choosesMessages() ? PoisonPolicy.Detection.BY_CAUSE_AND_EVIDENCE
                    : PoisonPolicy.Detection.BY_CAUSE;
        }
    }

    FailureRecord record() {
        return guarded.deliveries.record;
    }

    /** The port stops, or no longer detects outages. */
    void forget() {
        pause = null;
    }

    // ---- deliveries

    PoisonPolicy policy() {
        PortSettings settings = guarded.settings();
        threshold = activation == null ? 0 : activation.backoutThreshold().orElse(threshold);
        return new PoisonPolicy(RetryPolicy.of(settings), new RequeueRule(threshold, ""),
                guarded.deliveries.detection, !settings.redeliveryDelay().isZero());
    }

    private boolean putsBack() {
        return choosesMessages() && policy().rule().threshold() > 0;
    }

    Evidence evidence(Suspect failed) {
        return recent.about(failed, pause != null, guarded.deliveries.running().anyMatch(other -> !other.judged));
    }

    void succeeded(Delivery delivery) {
        waits = 0;
        if (counts.hasId(delivery.messageId)) {
            counts.forget(delivery.key());
            counts.cancelPutBack(delivery.key());
            recent.drop(delivery.key());
        }
        boolean inRun = recent.isInRun();
        recent.succeeded(delivery.startedAtNanos);
        if (inRun) {
            consumer.restoreSessions();
        }
        tell(delivery, Trial::succeeded);
    }

    /** A lost connection or a shutdown has raised the provider's count, and says nothing about the message. */
    void interrupted(Delivery delivery) {
        counts.record(delivery.key(), count -> count.failed(0, delivery.providerCount)
                .recounted(delivery.deliveryCount - 1));
        if (putsBack() && delivery.providerCount + 1 >= threshold) {
            counts.schedulePutBack(new FailureCounts.PutBack(delivery.key(), Reason.OUTAGE));
        }
    }

    /** Without outage detection, a message loses its place only if the shutdown has taken it to the threshold. */
    void rolledBackByShutdown(Delivery delivery) {
        int limit = policy().rule().threshold();
        if (consumer.choosesMessages() && limit > 0 && delivery.providerCount >= limit) {
            counts.schedulePutBack(new FailureCounts.PutBack(delivery.key(), Reason.SHUTDOWN));
        }
    }

    /** The last session puts messages back after its delivery, and the server must not end first. Needs no lock. */
    void awaitPutBacks() {
        counts.awaitPutBacks(PUT_BACKS_AT_SHUTDOWN);
    }

    /** @param cause what the exception alone says */
    void failed(Delivery delivery, FailedDelivery failure, Suspect suspect, Blame cause, Blame blame) {
        // IBM's client moves most such messages without telling, so their entries would pile up.
        if (!cause.isOnMessage() || !choosesMessages() || pause != null || counts.hasId(failure.messageId())) {
            counts.record(suspect.message(), count -> count.failed(failure.deliveryCount(), delivery.providerCount));
        }
        if (blame.isOnMessage() || delivery.verdict instanceof Verdict.Move) {
            counts.cancelPutBack(suspect.message());
        }
        if (cause.isOnMessage()) {
            tell(delivery, Trial::failedByItself);
        } else if (pause != null) {
            pause.last = failure;
            excuse(suspect);
            tell(delivery, trial -> trial.failed(suspect));
        } else {
            recent.failed(suspect, blame);
            if (delivery.verdict instanceof Verdict.Pause verdict) {
                begin(failure, suspect, verdict.suspected());
            } else if (delivery.verdict instanceof Verdict.PutBack) {
                counts.schedulePutBack(new FailureCounts.PutBack(suspect.message(), Reason.GIVES_WAY));
            }
        }
    }

    private void excuse(Suspect suspect) {
        counts.record(suspect.message(), count -> count.recounted(0));
        guarded.deliveries.record.cancelMove(suspect.message().text());
        if (putsBack()) { // also after an earlier put-back, which may have lost the message to another server
            counts.schedulePutBack(new FailureCounts.PutBack(suspect.message(), Reason.OUTAGE));
        }
        if (pause != null && pause.excused.size() < MAX_EXCUSED) {
            pause.excused.put(suspect.message(), suspect);
        }
    }

    private void tell(Delivery delivery, java.util.function.Consumer<Trial> outcome) {
        Activation current = consumer.current();
        if (pause != null && current != null && delivery.activation == current) {
            current.trials.stream().filter(trial -> trial.isFor(delivery.thread())).forEach(outcome);
            if (!choosesMessages()) {
                review();
            }
        }
    }

    private boolean choosesMessages() {
        return guarded.deliveries.detection.choosesMessages();
    }

    // ---- the pause

    private void begin(FailedDelivery failure, Suspect suspect, boolean suspected) {
        Kind kind = guarded.state().kind();
        // A port that is stopping or reconnecting lets nothing in anyway.
        pause = kind == Kind.STARTED || kind == Kind.HALF_OPEN ? new Pause(guarded.now(), failure, suspect) : null;
        recent.excuse(suspect, guarded.now().minus(guarded.settings().outagePauseLimit())).forEach(this::excuse);
        if (pause != null && suspected) {
            String reason = "checking with other messages whether this is an outage, after the failure "
                    + EventText.last(failure);
            consumer.await(reason, text(PortMessage.OUTAGE_SUSPECTED, reason), Duration.ZERO, Optional.of(failure));
        } else if (pause != null) {
            awaitAttempt("");
        }
    }

    /** The attempt could not connect. That uses up no recoveryRetries, as an outage may last any time. */
    void notConnected(String reason) {
        awaitAttempt("; the last attempt failed: " + reason);
    }

    private void awaitAttempt(String detail) {
        PortSettings settings = guarded.settings();
        Duration doubled = settings.outagePause().multipliedBy(1L << Math.min(waits++, 20));
        Duration wait = doubled.compareTo(settings.outagePauseLimit()) < 0 ? doubled : settings.outagePauseLimit();
        outages += pause.attempt == 0 ? 1 : 0;
        pause.attempt++;
        pause.nextAttempt = guarded.now().plus(wait);
        String reason = "paused by an outage; cause: " + pause.last.cause().line() + detail + "; attempt "
                + pause.attempt + " follows after " + wait.toSeconds() + " s";
        consumer.await(reason, text(PortMessage.OUTAGE_PAUSED, reason), wait, Optional.of(pause.last));
    }

    private EventText text(PortMessage message, String reason) {
        return new EventText(message, message.text(guarded.identity.name(), reason));
    }

    /** A consumer is about to open. If the port is paused, it is for an attempt. */
    void opening(Activation fresh) {
        if (activation != null) {
            threshold = activation.backoutThreshold().orElse(threshold);
        }
        activation = fresh;
        if (pause != null) {
            pause.nextAttempt = null;
            if (!choosesMessages()) {
                newTrial(fresh);
            }
        }
    }

    /** Empty if the port is not paused, or has gone on since that activation. */
    Optional<Trial> beginTrial(Activation opened) {
        return guarded.read(() -> newTrial(opened));
    }

    void trialEnded() {
        guarded.change(this::review);
    }

    private Optional<Trial> newTrial(Activation opened) {
        if (pause == null || opened != consumer.current()) {
            return Optional.empty();
        }
        PoisonPolicy policy = policy();
        Trial trial = new Trial(new Trial.Plan(pause.attempt, pause.firstSuspect,
                Set.copyOf(pause.excused.keySet()), choosesMessages(),
                guarded.settings().maximumSessions() == 1 && threshold == 0 && !policy.delays()), counts);
        opened.trials.add(trial);
        return Optional.of(trial);
    }

    /** Ends the attempt once the consumers of all beans have opened and finished their trials. */
    void review() {
        Activation current = consumer.current();
        if (pause == null || current == null || consumer.isStartUnderWay()
                || !current.trials.stream().allMatch(Trial::isDone)) {
            return;
        }
        List<Trial.Result> results = current.trials.stream().map(Trial::result).toList();
        Optional<Trial> poison = current.trials.stream().filter(trial -> trial.result() == Trial.Result.POISON)
                .findFirst();
        if (poison.isPresent()) {
            blame(poison.get());
        } else if (results.contains(Trial.Result.STILL_FAILING) && !results.contains(Trial.Result.RECOVERED)) {
            awaitAttempt("");
        } else {
            resume();
        }
    }

    private void blame(Trial trial) {
        FailedDelivery first = pause.first;
        boolean checked = pause.attempt == 0;
        boolean stops = checked && policy().stops(new PoisonPolicy.Failure(first.deliveryCount(), Blame.MESSAGE,
                counts.of(pause.firstSuspect.message()).own()));
        if (checked) {
            counts.record(pause.firstSuspect.message(), count -> count.recounted(first.deliveryCount()));
        }
        if (!stops || trial.ahead() > 0) {
            recent.proved(trial.suspect(), pause.excused.values(), trial.ahead());
        }
        if (stops) {
            consumer.stopAtPoison(first);
        } else {
            resume();
        }
    }

    private void resume() {
        pause = null;
        consumer.reopen();
    }
}
