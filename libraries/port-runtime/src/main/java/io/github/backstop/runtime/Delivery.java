// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.journal.RepeatedDelivery;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.retry.BrokenBody;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.MessageStates;
import io.github.backstop.runtime.retry.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * One delivery that the gate has let in. Its two reports, {@link #started} (optional) and {@link #completed} (always),
 * come from the thread that entered.
 */
public final class Delivery implements Admission {
    /**
     * What each thread is delivering, of whatever port: a slot that a thread keeps, as to make and remove one costs
     * more than the rest of a delivery. Nothing in it is a class of ours when the slot is empty.
     */
    private static final ThreadLocal<AtomicReference<Delivery>> CURRENT = ThreadLocal.withInitial(AtomicReference::new);

    private static final long NOT_STARTED = Long.MIN_VALUE;

    private final Thread thread = Thread.currentThread();
    private final AtomicReference<Delivery> slot = CURRENT.get(); // of the thread that entered
    final Object bean;
    final Activation activation; // whose gate let it in
    final boolean probe; // it decides whether a port that is half open goes on
    // guarded by the port's lock
    String messageId;
    int deliveryCount;
    int providerCount;
    int messages; // more than one in a batch without a container transaction
    long serial; // counts the deliveries that have reached a bean
    FailureCause reported = FailureCause.NONE;
    volatile Rejection rejection; // null unless the bean has asked; read without the lock, by the thread that delivers
    String rejectionRefused = ""; // why it may not
    volatile FailureCause diagnosis = FailureCause.NONE;
    volatile long expiration;
    volatile boolean brokenBody; // it explains what the bean threw
    long startedAtMillis = NOT_STARTED;
    long startedAtNanos;
    boolean acknowledged;
    boolean keptInCount;
    boolean hung;
    Outcome outcome; // null until it has ended, or its transaction has timed out
    volatile Map<String, String> traits = Map.of();
    /** Whether its present message is a copy with a new id. Only the thread that entered uses it. */
    boolean copy;
    /** Its messages that may have failed before; null without any. Only the thread that entered uses it. */
    Set<RepeatedDelivery> repeated;

    Delivery(Activation activation, Object bean, boolean probe) {
        this.activation = activation;
        this.bean = bean;
        this.probe = probe;
        slot.set(this);
    }

    /** Gives the message's JMSExpiration, which is 0 if it never expires. */
    public void expiresAt(long epochMillis) {
        expiration = epochMillis;
    }

    /**
     * The bean is about to see the message.
     *
     * @param id            JMSMessageID, or null if the provider gives none
     * @param providerCount JMSXDeliveryCount, the first is 1 (A12); 0 if the provider does not count
     * @param redelivered   JMSRedelivered; used only if the provider does not count
     * @return whether it may; once the port has stopped the message goes back, and the outcome is
     *         {@link DeliveryOutcome#REFUSED_BY_GATE}
     */
    public boolean started(String id, int providerCount, boolean redelivered) {
        return activation.port.reports.started(this, id, counted(providerCount, redelivered));
    }

    /**
     * The number of the delivery that {@link #started} would begin, the first is 1: the provider's count, or the
     * port's own where the provider's is not to be relied on. The arguments are those of {@link #started}.
     */
    public int number(String id, int providerCount, boolean redelivered) {
        return activation.port.reports.number(this, id, counted(providerCount, redelivered));
    }

    /** Gives the traits of a message whose id may not be unique. Call it before {@link #number} or {@link #started}. */
    public void identifiedBy(Map<String, String> messageTraits) {
        traits = messageTraits;
    }

    /** Says whether the message is a copy that has taken another's place. Call it before {@link #started}. */
    public void isCopy(boolean ofAnother) {
        copy = ofAnother;
    }

    /** Computed on demand, because only failures need it. */
    public Fingerprint fingerprint() {
        return traits.isEmpty() ? Fingerprint.NONE : Fingerprint.of(traits);
    }

    /** Returns the W3C trace context that the sender attached, or an empty string. */
    String traceParent() {
        return traits.getOrDefault("usr.traceparent", "");
    }

    /** Returns the thread that entered. */
    Thread thread() {
        return thread;
    }

    MessageKey key() {
        return new MessageKey(messageId == null ? "" : messageId, fingerprint());
    }

    /** Null keeps a message out of the ledger. Only IBM MQ repeats ids, and it counts for each message itself. */
    String ledgerKey(String id) {
        return traits.isEmpty() ? id : null;
    }

    private static int counted(int providerCount, boolean redelivered) {
        return providerCount > 0 ? providerCount : redelivered ? 2 : 1;
    }

    /**
     * The bean must not reject this message, as nobody could move it.
     *
     * @param why told to a bean that tries
     */
    public void refuseRejection(String why) {
        if (!why.isEmpty()) {
            activation.port.reports.refuseRejection(this, why);
        }
    }

    /** What the bean has asked for, if it has rejected the message: its transaction must not commit. */
    public Optional<Rejection> rejection() {
        return Optional.ofNullable(rejection);
    }

    /**
     * The transaction of the delivery has ended. A second call changes nothing.
     *
     * @param thrown what the endpoint threw, or null
     * @return the failure after which the port goes on; empty if there was none, or the port stops because of it
     */
    public Optional<FailedDelivery> completed(DeliveryOutcome outcome, Throwable thrown) {
        return activation.port.reports.completed(this, outcome, thrown);
    }

    /** The message has left its queue for good, so {@link #started} must let it through rather than lose it. */
    public void alreadyAcknowledged() {
        acknowledged = true;
    }

    /**
     * Keeps it in the message's count of deliveries and in the port's count of rollbacks, although it ends as
     * {@link DeliveryOutcome#CONNECTION_BROKEN}.
     */
    public void keepInCount() {
        keptInCount = true;
    }

    /**
     * @hidden The server's set-up forbids this bean's commits. The port stops, and does not start again by itself.
     *     Returns whether the message comes again.
     */
    public boolean setUpRefused(String reason) {
        activation.settingFailed(reason);
        return !acknowledged;
    }

    /**
     * Lets an ordered port look for the exception's cause in the message. Call it before {@link #completed}.
     *
     * @param thrown may be null
     * @param body   asked only after an error of a parser
     */
    public void examine(Throwable thrown, Supplier<String> body) {
        try {
            brokenBody = activation.mode().isOrdered() && BrokenBody.explains(thrown, body);
        } catch (OutOfMemoryError tooLarge) { // the delivery must still be completed
            brokenBody = false;
        }
    }

    /** Gives the cause of a rollback that was not an exception of the bean. Call it before {@link #completed}. */
    public void diagnosed(FailureCause cause) {
        diagnosis = cause;
    }

    /**
     * The transaction is being rolled back while the bean still runs. The failure counts now, because the bean may
     * never return, and not again in {@link #completed}. May be called from any thread.
     */
    public void timedOut(FailureCause cause) {
        activation.port.reports.timedOut(this, cause);
    }

    /** Returns the delivery that the calling thread has entered last, or null. */
    static Object onCurrentThread() {
        return CURRENT.get().get();
    }

    /** The thread that entered has nothing to do with it any more. */
    void left() {
        slot.compareAndSet(this, null);
    }

    /**
     * Whether a word about the message of that id, spoken on this thread, is about this delivery. Subscribers of a
     * topic may get the same id at the same time, and so may one batch: a bean means the message that it has itself.
     */
    boolean isMeantBy(String id) {
        Delivery own = CURRENT.get().get();
        return id.equals(messageId) && (own == null || !id.equals(own.messageId) || own == this);
    }

    /** Returns the milliseconds since it reached its bean. */
    long age(long nowMillis) {
        return hasReachedBean() ? nowMillis - startedAtMillis : 0;
    }

    /**
     * Returns whether this port has seen the message before, although a put-back may have reset its delivery count.
     * Call it after {@link #identifiedBy}.
     */
    public boolean wasPutBack(String id) {
        MessageStates states = activation.port.outages().record().states();
        return id != null && states.hasId(id) && states.of(new MessageKey(id, fingerprint())).wasPutBack();
    }

    /** Returns whether the port resets backout counts, so that {@link #number} can be above the provider's count. */
    public boolean portPutsBack() {
        return activation.mode().putsBack();
    }

    boolean hasReachedBean() {
        return startedAtMillis != NOT_STARTED;
    }

    /** Returns whether the calling thread is the one that entered. */
    public boolean isOnCurrentThread() {
        return thread == Thread.currentThread();
    }

    String portName() {
        return activation.port.identity().name();
    }

    /** Returns the class whose packages count as the application's own in a stack trace. */
    String beanClass(PortIdentity port) {
        String name = bean instanceof DeliveryTarget target ? target.beanClass() : "";
        return name.isEmpty() ? port.application() : name;
    }
}
