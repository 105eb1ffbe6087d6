// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.PayaraRecovery;
import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.platform.recovery.RecoveryWait;
import io.github.backstop.port.event.HistoryEntry;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.runtime.retry.Retry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a port's state alone does not show: a bean that cannot be created, deliveries that hang, a wrapped adapter that
 * has lost its broker, and a start that is still connecting. Thread safe.
 */
public final class PortHealth {

    private final GuardedState guarded;
    private final Consumer consumer;
    private final PortScheduler scheduler;
    private final PortNotices notices;
    final ExpiryWarnings expiry;
    private final SavedState saved;

    /** Null unless work of the port has waited too long for a thread of the server. */
    private final AtomicReference<String> queuedWork = new AtomicReference<>();

    private volatile Supplier<String> lockedMessages = () -> "";
    /** Empty unless a fault of Backstop has stopped the port. */
    private volatile String ownFault = "";
    // guarded by the port's lock; one timer serves all deliveries, and an idle port has none
    private PortScheduler.Timer timer;

    PortHealth(GuardedState guarded, Consumer consumer, PortScheduler scheduler, PortNotices notices,
            SavedState saved) {
        this.guarded = guarded;
        this.consumer = consumer;
        this.scheduler = scheduler;
        this.notices = notices;
        expiry = new ExpiryWarnings(notices, guarded, consumer);
        this.saved = saved;
    }

    /** As {@link ListenerPort#state}, but a port that restarts by itself is stopped until that has worked. */
    public PortState state() {
        return guarded.read(consumer.restarts::shown);
    }

    /** Returns when the port entered its {@link #state}, however many attempts it has made in it. */
    public Instant stateSince() {
        return guarded.read(() -> state() instanceof PortState.Recovering ? guarded.recoveringSince : state().since());
    }

    /** Returns the name of the port's {@link Condition}. Every view takes it from here. */
    public String condition() {
        return condition(failingCount() > 0, recoveryWaits()).name();
    }

    /** Returns the condition and the facts behind it, all of one moment, as the JMX attribute {@code Status}. */
    public Map<String, String> status() {
        boolean failing = failingCount() > 0;
        List<Retry> group = failing ? new WaitingMessages(guarded, consumer.outages).largestGroup() : List.of();
        String cause = group.isEmpty() ? "" : group.get(0).cause();
        List<AwaitedResource> waits = recoveryWaits();
        Fault missing = missingQueue();
        return guarded.read(() -> {
            Condition condition = condition(failing, waits);
            Sentence problem = problem(waits);
            Map<String, String> fields = new HashMap<>(new StatusReading(this, guarded, consumer).of(condition,
                    !waits.isEmpty() || !awaitedRecovery().isEmpty(), cause.isEmpty() ? problem.quote() : cause)
                    .fields());
            StatusDetails details = new DetailsReading(guarded, consumer, state())
                    .of(condition, group, fields.get("cause"), waits, problem);
            if (missing.isKnown()) {
                details = details.with(StatusDetails.Trait.BACKOUT_QUEUE_MISSING);
            }
            boolean expiring = !condition.isHealthy() && expiry.hasSeenExpiry();
            fields.putAll((expiring ? details.with(StatusDetails.Trait.EXPIRING) : details).fields());
            // Here too, because converting all settings is the largest cost of a console's periodic reading.
            fields.put("keepOrder", consumer.outages.mode().asMap().get("keepOrder"));
            fields.put(PortStatus.PLAIN_REASON, sentence().plain());
            fields.put(PortStatus.PLAIN_PROBLEM, problem.plain());
            fields.putAll(missing.fields("missingQueue", "missingQueueRemedy"));
            return fields;
        });
    }

    /** Names a backout queue that does not exist. A port that does not run has a more urgent next step. */
    public Fault missingQueue() {
        return guarded.messages.watchedQueues().filter(any -> state() instanceof PortState.Started)
                .map(WatchedQueues::advice).orElse(Fault.NONE);
    }

    private Condition condition(boolean failing, List<AwaitedResource> waits) {
        return guarded.read(() -> switch (state().kind()) {
            case STARTED -> whileStarted(failing, waits);
            case STOPPING -> Condition.STOPPING;
            case STOPPED -> state().stoppedBy() == null || (isStarting() && !restartsByItself()) ? Condition.STARTING
                    : Condition.STOPPED;
            case RECOVERING -> isResuming() ? Condition.STARTING : consumer.outages.condition();
            case HALF_OPEN -> Condition.HALF_OPEN;
        });
    }

    /** Its pause is over and no connection has failed, but its consumer has yet to open. */
    private boolean isResuming() {
        return state() instanceof PortState.Recovering waiting && waiting.attempt() == 0
                && !consumer.outages.isPaused() && consumer.isStartUnderWay();
    }

    private Condition whileStarted(boolean failing, List<AwaitedResource> waits) {
        if (isStalled()) {
            return Condition.STALLED;
        } else if (!problem(waits).plain().isEmpty()) {
            return Condition.PROBLEM;
        } else if (isStandby()) {
            return Condition.STANDBY;
        }
        return failing ? Condition.FAILING : Condition.STARTED;
    }

    /** Returns how many messages keep failing while the port is started. */
    public int failingCount() {
        if (state().kind() != PortState.Kind.STARTED) {
            return 0;
        }
        PortMode mode = consumer.outages.mode();
        return guarded.deliveries.record.states()
                .failingFor(FailingMessages.after(mode.settings().redeliveryDelay(), mode.retryFor()), guarded.now());
    }

    /** Returns the age of the oldest delivery that is running, or zero. */
    public Duration longestDelivery() {
        return guarded.read(() -> guarded.deliveries.running().map(this::age).max(Duration::compareTo))
                .orElse(Duration.ZERO);
    }

    /**
     * Describes a lost broker, beans that cannot be created, deliveries that hang, work that gets no thread, an
     * unsaved state, locked messages, refused put-backs and a recovery that waits; empty if there are none.
     */
    public String problem() {
        return problem(recoveryWaits()).whole();
    }

    /** Call it without the port's lock, because a server's JMX has locks of its own. */
    private static List<AwaitedResource> recoveryWaits() {
        return RecoveryWait.all(ManagementFactory.getPlatformMBeanServer());
    }

    private Sentence problem(List<AwaitedResource> waits) {
        return guarded.read(() -> Stream.of(waits.stream().map(AwaitedResource::description),
                obstacles(), hung().map(this::describe).map(Sentence::of),
                Stream.of(Sentence.of(ownFault), saved.problem()),
                Stream.of(lockedMessages.get(), waits.isEmpty() ? awaitedRecovery() : "",
                        Objects.toString(queuedWork.get(), ""), guarded.deliveries.record.putBacks().problem())
                        .map(Sentence::of))
                .flatMap(problems -> problems).filter(problem -> !problem.plain().isEmpty())
                .reduce((first, next) -> first.followedBy(next.between("; ", ""))).orElse(Sentence.of("")));
    }

    /** Adds the messages that abandoned transactions hold to the port's problems. The text is empty without any. */
    public void watchLockedMessages(Supplier<String> description) {
        lockedMessages = description;
    }

    /**
     * Backstop has thrown before the bean got the message, which has gone back. The port stops, because every further
     * attempt would use up a delivery of a message that may be good. It is a problem until the port has started again.
     */
    public void failedBeforeBean(Delivery delivery, String messageId, Throwable thrown) {
        FailureCause cause = FailureCause.of(thrown); // its text could quote the message
        String problem = "Backstop failed before the bean got message " + messageId + ", which stays on its queue: "
                + cause.exceptionClass() + " at " + cause.stackTop() + ". Report this fault";
        if (delivery.activation.isCurrent()) {
            delivery.activation.gaveUp(StoppedBy.CONSUMER_FAILED, Sentence.of(problem).about(messageId), Fault.NONE);
            ownFault = problem;
        }
    }

    /** The server has given the port's work no thread for that long. It is a problem until {@link #workRuns}. */
    public void workQueued(Duration time) {
        String problem = "its work has been waiting for a thread of the server for more than " + time.toSeconds()
                + " s";
        if (queuedWork.getAndSet(problem) == null) {
            notices.write(PortMessage.WORK_QUEUED, "", problem);
        }
    }

    /** Adds the loss or return of a member of its queue manager group to the port's history. The caller logs it. */
    public void memberChanged(String id, String text, String detail) {
        notices.history().add(new HistoryEntry(notices.clock().instant(), id, text, "", "", SafeText.line(detail)),
                List.of());
    }

    /** No work of the port is overdue any more. */
    public void workRuns() {
        if (queuedWork.getAndSet(null) != null) {
            notices.write(PortMessage.WORK_RUNS, "");
        }
    }

    /** Returns whether the port is running but cannot deliver to one of its beans. */
    public boolean isStalled() {
        return !stalledBy().isEmpty();
    }

    /** Returns BEAN, else BROKER, else an empty string if the port is not stalled. */
    public String stalledBy() {
        return guarded.read(() -> {
            Activation current = consumer.current();
            if (current == null) {
                return "";
            } else if (!current.unavailableBeans.isEmpty() || allSessionsHang()) {
                return "BEAN";
            }
            return current.brokerProblem.get() == null ? "" : "BROKER";
        });
    }

    /** Returns whether the port waits for a queue that another consumer has to itself. */
    public boolean isStandby() {
        return guarded.read(() -> consumer.current() != null && consumer.current().standingBy.get() > 0);
    }

    /** Returns whether a start or an attempt to reconnect is under way. */
    public boolean isStarting() {
        return guarded.read(consumer::isStartUnderWay);
    }

    /** Returns whether a fault of its queues or channel has stopped the port, and it will start again by itself. */
    public boolean restartsByItself() {
        return guarded.read(consumer.restarts::isDue);
    }

    /** Returns the reason for the port's state, led by the news that a stopped port is being started. */
    public String reason() {
        return sentence().whole();
    }

    private Sentence sentence() {
        String delay = guarded.read(() -> consumer.current() == null || isStarted() ? "" : consumer.current().delay);
        if (!delay.isEmpty()) {
            return Sentence.of(delay);
        }
        return guarded.read(() -> consumer.isStartUnderWay() && guarded.state() instanceof PortState.Stopped stopped
                && stopped.by() != null
                ? stopped.why().between("it is being started and is still connecting. It was stopped because: ", "")
                : state().sentence());
    }

    private String awaitedRecovery() {
        return guarded.deliveries.oldestThread().filter(PayaraRecovery::isAwaitedBy).isEmpty() ? ""
                : "a delivery waits until the server has finished its transaction recovery";
    }

    private boolean isStarted() {
        return guarded.state().kind() == PortState.Kind.STARTED;
    }

    private boolean allSessionsHang() {
        Activation current = consumer.current();
        return hung().filter(delivery -> delivery.activation == current)
                .collect(Collectors.groupingBy(delivery -> delivery.bean, Collectors.counting()))
                .values().stream().anyMatch(count -> count >= current.settings().maximumSessions());
    }

    private Stream<Sentence> obstacles() {
        Activation current = consumer.current();
        return current == null ? Stream.empty() : Stream.of(Stream.ofNullable(current.brokerProblem.get()),
                current.unavailableBeans.values().stream(),
                Stream.of(current.memberProblem, current.poisonProblem, isStarted() ? current.delay : "")
                        .map(Sentence::of)).flatMap(problems -> problems);
    }

    private Stream<Delivery> hung() {
        return guarded.deliveries.running().filter(delivery -> delivery.hung);
    }

    private String describe(Delivery delivery) {
        return "the delivery of message " + delivery.messageId + " has been running for " + age(delivery).toSeconds()
                + " s on thread " + delivery.thread().getName()
                + (delivery.outcome != null ? ", and its transaction has timed out" : "");
    }

    private Duration age(Delivery delivery) {
        return Duration.ofMillis(delivery.age(guarded.millis()));
    }

    /** The bean is about to be called. Call it under the port's lock. */
    void watch(Delivery delivery) {
        delivery.startedAtMillis = guarded.millis();
        if (timer == null) {
            scheduleCheck();
        }
    }

    /** A timer would keep a closed port alive, and outlast a change of the threshold. */
    void stateChanged() {
        guarded.lock();
        try {
            if (isStarted()) {
                ownFault = "";
            }
            scheduleCheck();
        } finally {
            guarded.unlock();
        }
    }

    private void scheduleCheck() {
        Duration threshold = guarded.settings().hungDeliveryThreshold();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (threshold.isZero()) {
            return;
        }
        try {
            guarded.deliveries.running().filter(delivery -> !delivery.hung).map(this::age).max(Duration::compareTo)
                    .ifPresent(oldest -> timer = scheduler.schedule(threshold.minus(oldest), this::check));
        } catch (RejectedExecutionException e) {
            // the server is shutting down
        }
    }

    private void check() {
        guarded.read(() -> {
            Duration threshold = guarded.settings().hungDeliveryThreshold();
            List<Delivery> overdue = guarded.deliveries.running()
                    .filter(delivery -> !delivery.hung && age(delivery).compareTo(threshold) >= 0).toList();
            overdue.forEach(delivery -> delivery.hung = true);
            scheduleCheck();
            return overdue;
        }).forEach(this::reportHung);
    }

    void reportHung(Delivery delivery) {
        if (PayaraRecovery.isAwaitedBy(delivery.thread())) {
            notices.write(PortMessage.AWAITS_RECOVERY, delivery.messageId, guarded.read(() -> describe(delivery)));
            return;
        }
        String frame = Arrays.stream(delivery.thread().getStackTrace())
                .filter(element -> !"java.base".equals(element.getModuleName()))
                .findFirst().map(element -> ", at " + element).orElse("");
        notices.write(PortMessage.DELIVERY_HUNG, delivery.messageId, guarded.read(() -> describe(delivery)) + frame);
    }

    void reportEnded(Delivery delivery) {
        notices.write(PortMessage.HUNG_DELIVERY_ENDED, delivery.messageId, delivery.messageId,
                age(delivery).toSeconds());
    }
}
