// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.ImpliedOrder;
import io.github.backstop.port.rules.QueueThreshold;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.runtime.retry.ExpiringMessages;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.PassingTrial;
import io.github.backstop.runtime.retry.PassiveTrial;
import io.github.backstop.runtime.retry.RecentOutcomes;
import io.github.backstop.runtime.retry.SelectiveTrial;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import io.github.backstop.runtime.strategy.FailureStrategy;
import io.github.backstop.runtime.strategy.PausingStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;

/**
 * Pauses a port while its environment fails, or while it must wait at its first message, and resumes it. A paused port
 * is RECOVERING with its consumer closed. Each attempt opens a consumer with one session for a {@link Trial}. One timer
 * ends attempts that take too long, and has put-backs repeated. The public methods and those for {@link Activation}
 * take the port's lock; the others are called under it.
 */
public final class PortOutages {

    /**
     * A pause as operators see it.
     *
     * @param nextAttempt empty while an attempt is running
     */
    public record Status(Instant since, String cause, int failedAttempts, Optional<Instant> nextAttempt) { }

    private static final Duration TICK = Duration.ofSeconds(1);
    /** The least time that an attempt gets for one delivery, or to wait for a message that it cannot ask for. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final GuardedState guarded;
    private final Consumer consumer;
    private final PortScheduler scheduler;
    private final PortWork work;
    private final FailureRecord record;
    private final WaitClock clock;
    final RecentOutcomes recent;
    private PausingStrategy strategy; // null on a port that never pauses
    private Pause pause;
    private PortScheduler.Timer timer; // null while nothing is owed
    private int waits; // since the last success; each doubles the next
    private long lastSuccessMillis; // how long that delivery took
    private long outages;

    PortOutages(GuardedState guarded, Consumer consumer, ListenerPortBuilder builder) {
        this.guarded = guarded;
        this.consumer = consumer;
        scheduler = builder.scheduler;
        work = builder.work;
        record = guarded.deliveries.record;
        clock = new WaitClock(guarded, scheduler);
        recent = new RecentOutcomes(record.states());
    }

    /** Returns the present pause. The short check of a suspected outage is none. */
    public Optional<Status> status() {
        return guarded.read(() -> Optional.ofNullable(pause).filter(now -> now.attempt > 0).map(now -> new Status(
                now.since, now.last.cause().line(), now.attempt - 1, Optional.ofNullable(now.nextAttempt))));
    }

    /** Returns how the port treats failures since its latest start. */
    public PortMode mode() {
        return record.mode();
    }

    /** Returns why the last attempt of the present pause could not connect, or an empty string. */
    public String attemptProblem() {
        return guarded.read(() -> pause == null ? "" : pause.problem);
    }

    /** Returns how many pauses have begun since the port was opened, without waits that only kept the order. */
    public long count() {
        return guarded.read(() -> outages);
    }

    /**
     * Makes the next attempt at once, also in place of one that is running, unless all sessions are in the bean.
     *
     * @throws IllegalStateException if the port is not paused
     */
    public void tryNow() {
        guarded.change(() -> {
            requirePause();
            attemptNow();
        });
    }

    void attemptNow() {
        if (pause == null) {
            return;
        }
        pause.retryMillis = guarded.millis();
        pause.isRetryRequested = true;
        if (pause.nextAttempt != null || !(consumer.isStartUnderWay() || allSessionsBusy())) {
            attempt(List.of());
        }
    }

    /** @param passing the only messages to deliver; empty for a usual attempt */
    void attempt(List<ExpiringMessages.Waiting> passing) {
        pause.passing = passing;
        pause.nextAttempt = null; // the consumer opens later, and the caller may read the status first
        consumer.reopen();
    }

    /** Returns whether the paused port is idle, and its last attempt could connect. */
    boolean isBetweenAttempts() {
        return pause.nextAttempt != null && pause.problem.isEmpty() && !consumer.isStartUnderWay()
                && !allSessionsBusy();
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

    /**
     * An operator has taken a message from its place on the queue. Where several share an id, its name has a suffix and
     * matches no entry, so that the others keep their clocks and put-backs.
     */
    void removed(String messageId) {
        guarded.change(() -> {
            if (strategy == null) {
                return;
            }
            for (MessageKey message : record.states().withId(messageId)) {
                strategy.forget(message);
                record.left(message.text());
            }
            if (pause != null && record.mode().isOrdered() && pause.suspect.message().id().equals(messageId)) {
                resume();
            } else {
                attemptNow();
            }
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

    /** Returns why a port in the state RECOVERING does not deliver. */
    Condition condition() {
        if (pause == null || pause.attempt == 0) {
            return Condition.RECOVERING;
        }
        return pause.atMessage ? Condition.RETRYING : Condition.PAUSED;
    }

    Optional<Pause> pause() {
        return Optional.ofNullable(pause);
    }

    /** In a run of poison, a second session would take each failed message before it could be put back. */
    boolean needsOneSession() {
        return pause != null || (recent.isInRun() && record.mode().putsBack());
    }

    FailureRecord record() {
        return record;
    }

    /** Takes the mode that follows from the settings in force and the facts. */
    void configure() {
        record.judgeBy(PoisonPolicy.of(consumer.startSettings.facts().mode(guarded.settings())));
        guarded.deliveries.strategy = FailureStrategy.of(
                new FailureStrategy.Parts(record, recent, consumer::canFetch));
        if (guarded.deliveries.strategy instanceof PausingStrategy pausing) {
            strategy = pausing;
        } else {
            strategy = null;
            pause = null;
            clock.halt();
        }
    }

    void learn(Activation opened, Fact fact) {
        if (fact instanceof QueueThreshold queue) {
            guarded.deliveries.counts.threshold.thresholdIs(queue.rule().threshold());
        }
        guarded.change(() -> {
            if (opened == consumer.current()) {
                consumer.startSettings.learn(fact);
                configure();
                opened.mode = record.mode();
            }
        });
    }

    /** The port stops. */
    void forget() {
        pause = null;
        clock.saveAndHalt();
        record.states().stopClocks();
    }

    // ---- the pause

    /** Closes the consumer. A suspected outage is checked at once. */
    void begin(FailedDelivery failure, Suspect suspect, boolean suspected, long tookMillis) {
        Kind kind = guarded.state().kind();
        if (kind != Kind.STARTED && kind != Kind.HALF_OPEN) {
            return; // a port that is stopping or reconnecting lets nothing in anyway
        }
        pause = new Pause(guarded.now(), failure, suspect, Math.max(tookMillis, lastSuccessMillis));
        if (suspected) {
            Sentence reason = EventText.last(failure)
                    .between("checking with other messages whether this is an outage, after the failure ", "");
            consumer.await(reason, PortMessage.OUTAGE_SUSPECTED, Duration.ZERO, Optional.of(failure));
        } else {
            awaitAttempt(Sentence.of(""));
        }
    }

    /** The attempt could not connect. That uses up no recoveryRetries, as an outage may last any time. */
    void notConnected(Sentence reason) {
        if (guarded.foundSubscriptionInUse()) {
            resume(); // its messages are now the other consumer's to retry
        } else {
            awaitAttempt(reason);
        }
    }

    private void awaitAttempt(Sentence failure) {
        String problem = failure.whole();
        pause.problem = problem;
        Sentence trouble = problem.isEmpty() ? failure : failure.between(". The last attempt failed: ", "");
        PortSettings settings = guarded.settings();
        // Without a connection the mode is not final.
        boolean atMessage = problem.isEmpty() ? record.mode().isOrdered() : pause.atMessage;
        pause.atMessage = atMessage;
        Duration wait;
        if (atMessage && problem.isEmpty()) {
            wait = pause.retryDelay(settings, record);
            clock.run(pause);
            Optional.ofNullable(consumer.current()).ifPresent(last -> ExpiryPoll.begin(last, scheduler, work));
        } else {
            Duration doubled = settings.outagePause().multipliedBy(1L << Math.min(waits++, 20));
            wait = doubled.compareTo(settings.outagePauseLimit()) < 0 ? doubled : settings.outagePauseLimit();
            clock.halt();
            record.states().stopClocks();
        }
        outages += pause.attempt == 0 && (!atMessage || pause.suspect.known()) ? 1 : 0;
        pause.attempt++;
        pause.isRetryRequested = false;
        pause.retryDueMillis = guarded.millis() + wait.toMillis();
        pause.expectRetry(guarded, wait);
        String what = atMessage ? pause.describeWait() : "paused by an outage";
        String next = atMessage ? "Retry " + pause.attempt : "Test " + pause.attempt + " of whether the outage is over";
        Sentence reason = EventText.cause(pause.last.cause()).between(what + ". Root cause: ", "").followedBy(trouble)
                .between("", ". " + next + " follows after " + wait.toSeconds() + " s");
        consumer.await(reason, atMessage ? PortMessage.WAITS_AT_MESSAGE : PortMessage.OUTAGE_PAUSED, wait,
                Optional.of(pause.last));
    }

    private void resume() {
        pause = null;
        clock.halt();
        consumer.reopen();
    }

    // ---- attempts

    /** A consumer is about to open. If the port is paused, it is for an attempt. */
    void opening(Activation fresh) {
        guarded.deliveries.counts.threshold.consumerOpens();
        fresh.mode = record.mode();
        if (pause == null) {
            record.states().missedAll();
        } else {
            pause.nextAttempt = null;
            if (!consumer.canFetch()) {
                newTrial(fresh);
            }
        }
    }

    /** All consumers have opened. */
    void opened() {
        pause().ifPresent(now -> now.progressMillis = guarded.millis());
        review();
        watch();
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
        Trial.Plan plan = new Trial.Plan(pause.attempt, pause.suspect, pause.failed.size(), record.policy());
        Trial trial;
        if (pause.passing.isEmpty() || !ImpliedOrder.yieldsToExpiry(record.mode())) {
            pause.passing = List.of();
            trial = consumer.canFetch() ? strategy.trial(plan, Delivery::onCurrentThread)
                    : new PassiveTrial(plan, record, Delivery::onCurrentThread);
        } else if (consumer.canFetch()) {
            trial = new PassingTrial(plan, record, Delivery::onCurrentThread, pause.expiring, pause.passing,
                    guarded::millis);
        } else {
            opened.selection = new SelectiveTrial(plan, record, Delivery::onCurrentThread, pause.expiring,
                    pause.passing);
            trial = opened.selection;
        }
        opened.trials.add(trial);
        return Optional.of(trial);
    }

    void succeeded(Delivery delivery) {
        waits = 0;
        lastSuccessMillis = delivery.age(guarded.millis());
        // Where the whole port waits at a message, another session's late success says nothing about that message.
        if (pause != null && delivery.activation != consumer.current() && delivery.serial > pause.suspect.serial()
                && (delivery.activation.isTrial() || !record.mode().isOrdered())) {
            resume(); // its attempt was given up too early
        } else if (pause != null) {
            pause.passedIntoOutage = 0;
            tell(delivery, Trial::succeeded);
        }
    }

    /** Tells the trial that asked for the delivery how that has ended. */
    void tell(Delivery delivery, java.util.function.Consumer<Trial> outcome) {
        Activation current = consumer.current();
        pause.slowestMillis = Math.max(pause.slowestMillis, delivery.age(guarded.millis()));
        if (current != null && delivery.activation == current) {
            pause.progressMillis = guarded.millis();
            if (current.selection != null) {
                current.selection.hadTurn(delivery.messageId);
            }
            current.trials.stream().filter(trial -> trial.isFor(delivery)).forEach(outcome);
            if (!consumer.canFetch()) {
                review();
            } else if (!current.trials.stream().allMatch(Trial::isDone) && pause.cutsAttemptShort(guarded)) {
                current.trials.forEach(trial -> trial.giveUp(Trial.Result.STILL_FAILING));
            }
        }
    }

    /** A wrapped adapter would offer a refused message again and again, until the next tick ends the attempt. */
    void giveUpAttempt() {
        consumer.current().trials.forEach(trial -> trial.giveUp(Trial.Result.STILL_FAILING));
        if (!consumer.canFetch()) {
            review();
        }
    }

    /** Ends the attempt once the consumers of all beans have opened and finished their trials. */
    private void review() {
        Activation current = consumer.current();
        if (pause == null || current == null || (consumer.isStartUnderWay() && consumer.canFetch())
                || !current.trials.stream().allMatch(Trial::isDone)) {
            return;
        }
        Optional<Trial> decisive = current.trials.stream().min(Comparator.comparing(Trial::result));
        switch (decisive.map(Trial::result).orElse(Trial.Result.STILL_FAILING)) { // none if all beans are suspended
            case POISON, ALONE -> blame(decisive.orElseThrow());
            case STILL_FAILING -> stillFailing(current);
            case RECOVERED -> resume();
            case NO_EVIDENCE -> {
                recent.clear();
                resume();
            }
        }
    }

    private void stillFailing(Activation attempt) {
        if (!pause.passing.isEmpty()) {
            Duration rest = Duration.ofMillis(Math.max(0, pause.retryMillis - guarded.millis()));
            pause.expectRetry(guarded, rest);
            consumer.awaitAgain(rest);
            pause().flatMap(still -> still.restAfter(attempt.selection)).ifPresent(this::attempt);
            return;
        }
        MessageKey before = pause.suspect.message();
        if (record.mode().isOrdered()) {
            pause.followHead(attempt.trials);
        } else if (pause.atMessage) {
            resume(); // the port no longer keeps the order
            return;
        }
        if (!consumer.canFetch() && guarded.settings().maximumSessions() == 1
                && !before.equals(pause.suspect.message())) {
            record.states().missed(before.id()); // such a port cannot browse for it
        }
        awaitAttempt(Sentence.of(""));
    }

    private void blame(Trial trial) {
        if (strategy.blame(trial, Optional.of(pause.first).filter(first -> pause.attempt == 0),
                pause.failed.values())) {
            consumer.stopAtPoison(pause.first);
        } else {
            resume();
        }
    }

    // ---- the timer

    /** Runs the timer for as long as a consumer is open and something is owed. */
    private void watch() {
        if (timer == null && consumer.current() != null && (pause != null || !record.putBacks().isEmpty())) {
            try {
                timer = scheduler.schedule(TICK, this::tick);
            } catch (RejectedExecutionException e) {
                // the server is shutting down
            }
        }
    }

    void putBackOwed() {
        guarded.read(() -> {
            watch();
            return null;
        });
    }

    private void tick() {
        guarded.change(() -> {
            timer = null;
            if (pause != null && consumer.current() != null && !consumer.isStartUnderWay()) {
                giveUpIfStuck();
                review();
            }
            watch();
        });
        record.putBacks().work().forEach(work::execute);
    }

    private void giveUpIfStuck() {
        Activation current = consumer.current();
        if (current.trials.stream().anyMatch(Trial::pollProgress)) {
            pause.progressMillis = guarded.millis();
        }
        OptionalLong began = guarded.deliveries.running().filter(delivery -> delivery.activation == current)
                .mapToLong(delivery -> delivery.startedAtMillis).max();
        boolean idle = began.isEmpty() && !consumer.canFetch();
        long patience = idle && current.selection != null ? pause.patienceMillis(current.selection)
                : Math.max(PATIENCE.toMillis(), began.isPresent() ? 2 * pause.slowestMillis
                        : idle ? 0 : guarded.settings().connectTimeout().toMillis());
        if (guarded.millis() - Math.max(pause.progressMillis, began.orElse(Long.MIN_VALUE)) >= patience
                && !allSessionsBusy()) {
            current.trials.forEach(trial -> trial.giveUp(idle ? Trial.Result.NO_EVIDENCE : Trial.Result.STILL_FAILING));
        }
    }

    /** A further delivery would then exceed maximumSessions, and with one session it would overtake. */
    boolean allSessionsBusy() {
        return guarded.deliveries.holding().filter(Delivery::hasReachedBean).count()
                >= guarded.settings().maximumSessions();
    }
}
