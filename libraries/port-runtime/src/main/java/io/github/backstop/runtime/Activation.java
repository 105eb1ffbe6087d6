// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.QueueThreshold;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.RetryBudget;
import io.github.backstop.runtime.retry.SelectiveTrial;
import io.github.backstop.runtime.retry.Trial;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * One life of a consumer, from {@link Delegate#activate} on. Reports through it are ignored once the port has gone on
 * to another life, so a late exception of an old connection cannot harm the new one.
 */
public final class Activation {
    final ListenerPort port;
    /** This, unless this is the view of one member of a group. */
    private final Activation whole;
    private final java.util.function.Consumer<Throwable> lost;
    private volatile Trial ownTrial;
    private final PortSettings settings;
    private final PortTime time;
    private final boolean recovery;
    private final boolean trial;
    /** One for each bean and member. */
    final List<Trial> trials = new CopyOnWriteArrayList<>();
    /** What lets messages pass behind a wrapped adapter, for each queue and selector. */
    final Map<String, ExpiryPoll.Browser> browsers = new ConcurrentHashMap<>();
    /** Null unless this life is only for messages that pass behind a wrapped adapter. */
    volatile SelectiveTrial selection;
    private volatile boolean attempted = true;
    volatile PortMode mode;
    /** The problem of each bean that cannot be called, by its name. */
    final Map<String, Sentence> unavailableBeans;
    /** The class of the exception behind the latest of those problems. */
    volatile String unavailableBy = "";
    volatile boolean hasTriedMove;
    /** Why a wrapped adapter's broker counts as lost; null while it does not. */
    final AtomicReference<Sentence> brokerProblem = new AtomicReference<>();
    /** How many of its consumers wait for an exclusive queue. */
    final AtomicInteger standingBy = new AtomicInteger();
    /** Which members of a group are not read; empty if all are. */
    volatile String memberProblem = "";
    /** Why poison stays on the queue; empty if it is moved as usual. */
    volatile String poisonProblem = "";
    /** Why a bean's consumer is not opened yet; usually empty. */
    volatile String delay = "";

    Activation(ListenerPort port, PortSettings settings, boolean recovery, boolean trial, PortTime time) {
        this.time = time;
        this.port = port;
        this.settings = settings;
        this.recovery = recovery;
        this.trial = trial;
        whole = this;
        lost = cause -> port.consumer.connectionLost(this, cause, false);
        unavailableBeans = new ConcurrentHashMap<>();
    }

    private Activation(Activation whole, java.util.function.Consumer<Throwable> lost) {
        port = whole.port;
        time = whole.time;
        settings = whole.settings;
        recovery = whole.recovery;
        trial = whole.trial;
        this.whole = whole;
        this.lost = lost;
        unavailableBeans = whole.unavailableBeans;
    }

    /**
     * Returns a view for the consumer of one member of a queue manager group. Its lost connection is reported to
     * {@code lost}, and the port goes on. Everything else still concerns the whole port.
     */
    public Activation forMember(java.util.function.Consumer<Throwable> lost) {
        return new Activation(this, lost);
    }

    /** The consumer of this member has gone, so a paused port must not wait for its trial. */
    public void memberLeft() {
        if (whole.trials.remove(ownTrial)) {
            trialEnded();
        }
    }

    /** Shows in the port's problem which members are not read; empty if all are. The port is not stalled by that. */
    public void membersUnavailable(String problem) {
        whole.memberProblem = problem;
    }

    /** Shows in the port's problem why poison is not moved; empty if it is. The port is not stalled by that. */
    public void poisonWaits(String problem) {
        whole.poisonProblem = problem;
    }

    /** Shows why a bean's consumer is not opened yet; empty when that has passed. */
    public void delayedBy(String reason) {
        whole.delay = reason;
    }

    /** One of its consumers begins or ceases to wait for a queue that another consumer has to itself. */
    public void standsBy(boolean waits) {
        whole.standingBy.addAndGet(waits ? 1 : -1);
    }

    /** A consumer that stood by has opened its queue, which proves the settings of this life. */
    public void tookOver() {
        port.consumer.ifCurrent(whole, () -> port.consumer.startSettings.haveOpened(true));
    }

    /** A consumer that stood by could not open its queue. The port opens anew, and may go back to former settings. */
    public void takeoverFailed() {
        port.consumer.ifCurrent(whole, port.consumer::reopen);
    }

    /** The queue's attributes have changed since this life read them. The port lets nothing in, and opens anew. */
    public void queueAltered() {
        port.consumer.ifCurrent(whole, () -> {
            port.consumer.askAnew();
            port.consumer.reopen();
        });
    }

    /** Returns whether the port waits for its deliveries in order to apply settings, so that a batch should end. */
    public boolean isDraining() {
        return port.guarded.read(port.consumer::isHeld);
    }

    /** Returns true if the port is paused by an outage, and this life is one attempt to end it. */
    public boolean isTrial() {
        return trial;
    }

    /**
     * For a delegate that {@linkplain Delegate#choosesMessages chooses messages}. It calls this before its activation
     * returns, delivers what the trial asks for, and then calls {@link #trialEnded}.
     *
     * @return empty if the port has gone on meanwhile
     */
    public Optional<Trial> beginTrial() {
        Optional<Trial> begun = port.outages().beginTrial(whole);
        ownTrial = begun.orElse(null);
        return begun;
    }

    public void trialEnded() {
        port.outages().trialEnded();
    }

    /**
     * Call it after a failure. If the whole port now waits, it warns of messages that will expire meanwhile.
     *
     * @param lifetimes how long the first messages on the queue have left, by id; asked only now and then
     */
    public void checkExpiry(Supplier<Map<String, Duration>> lifetimes) {
        port.health().expiry.lookBehind(lifetimes);
    }

    /**
     * @hidden For Backstop's consumers. Call it after a failure, and in each trial.
     * @param queue as in {@link Trial#next}
     * @return empty unless the port now needs a watch of that queue, and has none
     */
    public Optional<ExpiryWatch> watchExpiry(String queue) {
        return ExpiryWatch.begin(port, queue);
    }

    /**
     * @hidden For a consumer that cannot choose messages, but obeys {@link #selectors}. Call it before a delivery.
     * @param queue differs for browsers that show different messages
     */
    public void browsesWith(String queue, ExpiryPoll.Browser browser) {
        browsers.put(queue, browser);
    }

    /** @hidden Unless it is empty, only messages that one of these selectors matches may be delivered in this life. */
    public List<String> selectors() {
        return selection == null ? List.of() : selection.selectors();
    }

    /** Warns if this message waits for a retry, and its remaining lifetime ends before it would be moved. */
    public void checkExpiry(String messageId, Duration left) {
        port.health().expiry.hasLeft(messageId, left);
    }

    /** Returns the port's record of failures, which outlasts this life. */
    public FailureRecord failures() {
        return port.outages().record();
    }

    /** Returns the port's latest failed delivery, which may be from an earlier life. */
    public Optional<FailedDelivery> lastFailure() {
        return port.snapshot().lastFailure();
    }

    /** Returns the clock and the timer for Backstop's consumers. */
    public PortTime time() {
        return time;
    }

    /** Returns a new budget for the sessions of one of Backstop's consumers. */
    public RetryBudget retryBudget(LongSupplier millis) {
        GuardedState guarded = port.reports.guarded();
        return new RetryBudget(failures(), settings.maximumSessions(), millis,
                id -> guarded.read(() -> guarded.deliveries.hangs(id)));
    }

    /** Returns true if the port is retrying by itself, and false if it was started. */
    public boolean isRecovery() {
        return recovery;
    }

    /** Returns true while a port that a fault has stopped tries again by itself. Its start has been reported. */
    public boolean isRestart() {
        return port.guarded.read(port.consumer.restarts::isUnproven);
    }

    /** The delegate is about to fail without having tried the provider, so this uses up none of recoveryRetries. */
    public void notAttempted() {
        attempted = false;
    }

    boolean wasAttempted() {
        return attempted;
    }

    /** The settings in force for this life: they were asked for anew. */
    public PortSettings settings() {
        return settings;
    }

    /** For Backstop's consumers: how this life treats failures. It is final once the queue has been asked. */
    public PortMode mode() {
        return whole.mode;
    }

    /** As {@link #queueRule}, for a consumer that does not know the BOQNAME. */
    public void queueThreshold(int threshold) {
        queueRule(new RequeueRule(threshold, ""));
    }

    /** Gives the queue's BOTHRESH and BOQNAME, on which the port's mode depends. */
    public void queueRule(RequeueRule rule) {
        learn(new QueueThreshold("", port.identity().destination(), rule));
    }

    /** For Backstop's consumers: the port remembers the fact, and decides its settings with it. */
    public void learn(Fact fact) {
        port.outages().learn(whole, fact);
    }

    /**
     * As {@link #learn}, for a consumer that has not begun to deliver.
     *
     * @throws InvalidPropertyException if it must not, with the settings of this life
     */
    public void learnAndCheck(Fact fact) {
        learn(fact);
        port.consumer.startSettings.facts().check(fact, settings);
    }

    /** As {@link ListenerPort#warnedAtStart}. */
    public void warned(String line) {
        port.warnedAtStart(line);
    }

    /** Returns false once the port has begun to stop or to recover. */
    public boolean isCurrent() {
        return port.guarded.read(port.consumer::current) == whole;
    }

    /** The server cannot begin a delivery to the bean. The port is stalled until {@link #beanAvailable}. */
    public void beanUnavailable(String bean, Throwable cause) {
        FailureCause root = FailureCause.of(cause);
        Sentence problem = FailureCause.quoting(root.exceptionClass() + ": " + root.message(), cause)
                .between("no delivery to " + bean + " can begin: ", "");
        whole.unavailableBy = root.exceptionClass();
        if (unavailableBeans.put(bean, problem) == null) {
            port.notices.writeQuoting(PortMessage.BEAN_UNAVAILABLE, problem);
        }
    }

    /** A delivery to the bean has begun. */
    public void beanAvailable(String bean) {
        if (unavailableBeans.remove(bean) != null) {
            port.notices.write(PortMessage.BEAN_AVAILABLE, "", bean);
        }
    }

    /** The bean's consumer has closed, so the bean no longer stalls the port. */
    public void beanLeft(String bean) {
        unavailableBeans.remove(bean);
    }

    /**
     * The broker of an adapter that reconnects by itself does not answer. The port is stalled until
     * {@link #brokerReachable}.
     *
     * @param factory the name of the connection factory that was tried
     */
    public void brokerUnreachable(String factory, Sentence cause) {
        Sentence problem = cause.between("the broker cannot be reached through " + factory + ": ", "");
        if (brokerProblem.getAndSet(problem) == null) {
            port.notices.writeQuoting(PortMessage.BROKER_UNREACHABLE, problem);
        }
    }

    /** The broker has answered. */
    public void brokerReachable() {
        if (brokerProblem.getAndSet(null) != null) {
            port.notices.write(PortMessage.BROKER_REACHABLE, "");
        }
    }

    /** The connection broke: the port recovers. Repeated reports count once. */
    public void connectionLost(Throwable cause) {
        lost.accept(cause);
    }

    /** As {@link #connectionLost}, for a cause that is mended already: no wait, and none of recoveryRetries is used. */
    public void connectionOutdated(Throwable cause) {
        if (whole == this) {
            port.consumer.connectionLost(this, cause, true);
        } else {
            connectionLost(cause);
        }
    }

    /** The server had no thread for a message, which stays on the queue: a failure in a row, and no more (B24). */
    public void noThread(Throwable cause) {
        port.reports.noThread(whole, cause);
    }

    /** The port's engine took a message from the queue: it counts, whatever the port does meanwhile. */
    public void moved(MovedMessage message) {
        port.reports.moved(message);
        if (selection != null) {
            selection.moved(message.messageId());
            trialEnded();
        }
    }

    /** The provider's consumer gave up, as no queue accepts a message: the port stops, NO_PLACE_FOR_MESSAGE. */
    public void noPlaceForMessage(String reason) {
        gaveUp(StoppedBy.NO_PLACE_FOR_MESSAGE, Sentence.of(reason), Fault.NONE);
    }

    /** The provider's consumer gave up for another reason, with the connection in order: the port stops. */
    public void consumerFailed(String reason) {
        gaveUp(StoppedBy.CONSUMER_FAILED, Sentence.of(reason), Fault.NONE);
    }

    /** A setting makes every get fail. The port stops, and does not start again by itself. */
    public void settingFailed(String reason) {
        gaveUp(StoppedBy.CONFIGURATION, Sentence.of(reason), Fault.NONE);
    }

    /**
     * @hidden For Backstop's consumers: any of the three stops above, with what MQ has answered.
     * @param reason starts with own words and a colon if it quotes, because a saved stop is split there
     */
    public void gaveUp(StoppedBy by, Sentence reason, Fault fault) {
        port.consumer.died(whole, by, reason, fault);
    }

    /** @hidden For Backstop's consumers: which queues have refused the latest move; {@link Fault#NONE} if none has. */
    public void moveTried(Fault refusals) {
        whole.hasTriedMove = true;
        port.guarded.read(() -> {
            port.guarded.refusedMove = refusals;
            port.guarded.refusalIsCurrent = true;
            return null;
        });
    }
}
