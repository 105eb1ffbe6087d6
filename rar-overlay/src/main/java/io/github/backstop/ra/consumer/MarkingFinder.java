// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.RedeliveryDelay;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.DirectReceiver;
import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.QueueAccess;
import io.github.backstop.ra.inbound.SelectorCheck;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.MoveOutcome;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.runtime.retry.MarkedQueue;
import io.github.backstop.runtime.retry.MessageChooser;
import io.github.backstop.runtime.retry.MessageChooser.Next;
import io.github.backstop.runtime.retry.MessageChooser.Nothing;
import io.github.backstop.runtime.retry.MessageChooser.Picked;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.RedeliveryTimes;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Browses and marks for a {@link MessageChooser} through IBM's base classes, and has sessions get the messages that it
 * picks through JMS.
 */
final class MarkingFinder implements Finder, MarkedQueue<MessageReference, Exception> {

    static final int MARK = CMQC.MQGMO_UNMARKED_BROWSE_MSG | CMQC.MQGMO_MARK_BROWSE_CO_OP;

    /** Of one browse, unless the port is idle. The base classes cannot cancel a wait, so a stop may take this long. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);
    private static final Duration IDLE_AFTER = Duration.ofSeconds(5);
    /** After which another server may have backed a message out. */
    private static final Duration CAUGHT_UP_FOR = Duration.ofMillis(250);
    /** Up to this backout count a session keeps a consumer for each, because one for an id costs nine round trips. */
    private static final int HIGHEST_KEPT_COUNT = 5;
    private static final int MOST_MISSED = 1000;
    /** After so many private marks in a row, the next message probably needs one too, as after a start or a pause. */
    private static final int PRIVATE_RUN = 8;

    /**
     * How a session gets a marked message. For a new message each way follows a miss of the one before. Its id alone
     * comes last, because another session may receive it and fail in the meantime, and it would then skip its delay.
     * Without a delay, any message with the same backout count will do for a redelivery. One with any count
     * would not: it may be waiting for the mover.
     */
    private enum Get { FIRST_NEW, NEW_BY_ID, FIRST_WITH_COUNT, BY_ID }

    private final DeliveryLoop loop;
    private final QueueAccess access;
    private final MessageChooser<MessageReference, Exception> chooser;
    private final Supplier<Optional<List<String>>> selectors;
    private DescriptorBrowser browser;
    private SelectingBrowser selecting; // null without a selector
    private long lastFound;
    private int privateMarks; // in a row
    private boolean lastWasPassed;
    private MessageReference markedPrivately; // by the browse that found it, or null
    private MessageReference firstWithItsId; // as the current look has found, or null
    /** The loop's backouts when the first unmarked message was a new one, or -1. */
    private long caughtUpAt = -1;
    /** Several, or two such messages would keep taking each other's place. */
    private final Set<MessageReference> missedById = ConcurrentHashMap.newKeySet();

    MarkingFinder(DeliveryLoop loop, QueueAccess access, LongSupplier millis,
                  Supplier<Optional<List<String>>> selectors) {
        this.loop = loop;
        lastFound = loop.time().nanos();
        this.access = access;
        chooser = new MessageChooser<>(this, new MessageChooser.Parts(
                loop.source().queue().origin().queueManagerId() + "/" + loop.source().queue().name(), loop.failures(),
                loop.activation().retryBudget(millis), RedeliveryDelay.of(loop.settings()), millis,
                () -> ThreadLocalRandom.current().nextDouble()));
        this.selectors = selectors;
    }

    @Override
    public void start() throws JMSException, MQException {
        // Input only so that monitors and triggering see a consumer (IPPROCS).
        browser = DescriptorBrowser.open(loop, CMQC.MQOO_CO_OP | (access.exclusive() ? 0 : CMQC.MQOO_INPUT_SHARED));
        try {
            loop.source().queue().origin().ask(browser.connection());
            selecting = loop.source().selector() == null ? null
                    : new SelectingBrowser(loop, browser, selectors, this::passOver);
        } catch (JMSException | MQException | RuntimeException e) {
            browser.close();
            throw e;
        }
        loop.repeat(this::look, browser::close);
    }

    private void look() throws JMSException, MQException {
        loop.awaitSession();
        Fetch sweep = selecting == null ? null : selecting.dueSweep();
        if (sweep != null) {
            loop.dispatch(loop.takeSession(), sweep);
            return;
        }
        firstWithItsId = null;
        Next<MessageReference> next = choose();
        if (next instanceof Nothing<MessageReference> nothing) {
            if (!nothing.pause().isZero()) {
                loop.pause(shortened(nothing.pause()));
            }
            return;
        }
        Fetch fetch = next instanceof Picked<MessageReference> picked ? fetch(picked) : loop.backlog();
        if (fetch != null) {
            loop.dispatch(loop.takeSession(), fetch);
        }
    }

    private Next<MessageReference> choose() throws JMSException, MQException {
        try {
            return chooser.next();
        } catch (JMSException | MQException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new UndeclaredThrowableException(e); // the chooser throws only what the methods below do
        }
    }

    private static Duration shortened(Duration wait) {
        return wait.compareTo(LONGEST_WAIT) < 0 ? wait : LONGEST_WAIT;
    }

    @Override
    public RedeliveryTimes.Found describe(MessageReference message) {
        return DescriptorBrowser.describe(message);
    }

    @Override
    public MessageKey key(MessageReference message) {
        return new MessageKey(message.messageId(), Fingerprint.of(message.traits()));
    }

    @Override
    public MessageReference markNext(Duration wait) throws JMSException, MQException {
        long backouts = loop.backouts();
        boolean idle = chooser.isIdle() && loop.time().nanos() - lastFound > IDLE_AFTER.toNanos();
        MessageReference found = mark(idle ? wait : shortened(wait), idle);
        if (found != null) {
            lastFound = loop.time().nanos();
            caughtUpAt = found.backoutCount() == 0 ? backouts : -1;
        }
        return found;
    }

    @Override
    public boolean isAtEnd() {
        return selecting == null || selecting.isAtEnd();
    }

    @Override
    public void markPrivately(MessageReference message) throws MQException {
        lastWasPassed = true;
        if (selecting == null && !message.equals(markedPrivately)) {
            browser.find(message, CMQC.MQGMO_MARK_BROWSE_HANDLE);
        }
    }

    @Override
    public MessageReference findAgain(MessageReference message) throws MQException {
        int unmark = selecting == null ? CMQC.MQGMO_UNMARK_BROWSE_HANDLE : CMQC.MQGMO_NONE;
        markedPrivately = null;
        // Asking by id also shows whether a get by id would take this message, which saves a second browse.
        firstWithItsId = chooser.holdsId(message.messageId()) || message.backoutCount() == 0 ? null
                : browser.search(message.messageId(), unmark, any -> true);
        MessageReference found = firstWithItsId != null && firstWithItsId.token().equals(message.token())
                ? firstWithItsId : browser.find(message, unmark);
        if (found != null) {
            lastFound = loop.time().nanos();
            caughtUpAt = -1;
        }
        return found;
    }

    @Override
    public MessageReference find(String id) throws MQException {
        return browser.firstWithId(id);
    }

    @Override
    public Removal moveIfDue(MessageReference message) {
        if (!loop.requeue().holdsBack(message)) {
            return Removal.NOT_DUE;
        } else if (mayBeUnselected(message) && !loop.lastDeliveries().contains(message)
                && selecting.selection(message) != BaseSelection.SELECTED) {
            return Removal.NEEDS_SESSION;
        }
        return loop.isAdmitting() && loop.requeue().moveHeldBack(message) == MoveOutcome.MOVED ? Removal.DONE
                : Removal.REFUSED;
    }

    @Override
    public Removal putBack(MessageReference message) throws JMSException {
        // Another port's message is left alone, unless the browser that tells would itself move it.
        if (selecting != null && !loop.source().queue().origin().isKnownAsPoison(message.backoutCount())
                && !selecting.selectsFirst(message)) {
            return Removal.NOT_DUE;
        }
        return switch (loop.requeue().putBack(message)) {
            case NOT_DUE -> Removal.NOT_DUE;
            case KEPT, FAILED -> Removal.REFUSED;
            default -> Removal.DONE;
        };
    }

    @Override
    public long backouts() {
        return loop.backouts();
    }

    @Override
    public boolean receivesDirectly() {
        return loop.backlog().isEnabled();
    }

    /** Sessions then need no mark each, which would let only one start per round trip. */
    @Override
    public boolean hasBacklog() {
        return caughtUpAt == loop.backouts() && loop.time().nanos() - lastFound < CAUGHT_UP_FOR.toNanos()
                && loop.backlog().isEnabled() && loop.backlog().isDeep();
    }

    private boolean mayBeUnselected(MessageReference message) {
        return selecting != null && selecting.suspects(message);
    }

    private Get way(MessageReference found, boolean justMarked) {
        if (mayBeUnselected(found) || missedById.remove(found) || !loop.direct().isEnabled()) {
            return Get.BY_ID;
        } else if (found.backoutCount() == 0) {
            return justMarked ? Get.FIRST_NEW : Get.NEW_BY_ID;
        }
        return justMarked && !hasDelay() && found.backoutCount() <= HIGHEST_KEPT_COUNT
                ? Get.FIRST_WITH_COUNT : Get.BY_ID;
    }

    /** Returns null if the get would take another message that must still wait. This one then waits behind it. */
    private Fetch fetch(Picked<MessageReference> picked) throws JMSException, MQException {
        MessageReference message = picked.message();
        Get way = way(message, picked.justMarked());
        List<MessageReference> ahead = way == Get.BY_ID && hasDelay() && !message.equals(firstWithItsId)
                ? SharedMessageIds.ahead(browser, message) : List.of();
        String condition = condition(message, !ahead.isEmpty());
        boolean faulty = way == Get.BY_ID && condition != null
                && SelectorCheck.of(loop).findsFault(message.messageId(), message.backoutCount() > 0);
        for (MessageReference other : ahead) {
            if (wouldBeGotInstead(other, message, faulty) && chooser.waitsBehind(picked, other)) {
                return null;
            }
        }
        MarkedMessage marked = new MarkedMessage(picked, faulty ? leastCondition(message) : condition, way,
                !ahead.isEmpty());
        chooser.begun(picked);
        return marked;
    }

    private boolean hasDelay() {
        return loop.mode().delaysMessages();
    }

    private boolean wouldBeGotInstead(MessageReference other, MessageReference message, boolean atAnyCount)
            throws JMSException {
        return other.backoutCount() > 0 && (atAnyCount || other.backoutCount() == message.backoutCount())
                && (selecting == null || selecting.selectsFirst(other));
    }

    /** In a backlog, sessions take new messages faster than they can be marked. */
    private void passOver(MessageReference message) {
        chooser.passedOver(message.backoutCount() == 0 && loop.backlog().exists());
    }

    private MessageReference mark(Duration wait, boolean idle) throws JMSException, MQException {
        if (selecting != null) {
            return selecting.mark(wait);
        }
        privateMarks = lastWasPassed ? privateMarks + 1 : 0;
        lastWasPassed = false;
        markedPrivately = privateMarks < PRIVATE_RUN ? null : browser.first(Arrivals.NOT_YET_SEEN, Duration.ZERO);
        if (markedPrivately != null && markedPrivately.backoutCount() > 0) {
            return markedPrivately;
        } else if (markedPrivately != null) { // a new message needs the mark that other servers see
            browser.find(markedPrivately, CMQC.MQGMO_UNMARK_BROWSE_HANDLE);
            markedPrivately = null;
        }
        privateMarks = privateMarks < PRIVATE_RUN ? privateMarks : 0; // the run has ended
        // A long wait may outlast a restart of the port, so it must not mark.
        if (idle && (browser.first(CMQC.MQGMO_UNMARKED_BROWSE_MSG, wait) == null || !loop.isAdmitting())) {
            return null;
        }
        return browser.first(MARK, idle ? Duration.ZERO : wait);
    }

    /**
     * JMS gets the first message with an id. Where another with the same id may have to wait, the delivery count tells
     * them apart. It also keeps the get from a message that another session has since taken to BOTHRESH, which IBM's
     * client would move. It is left out otherwise, because a queue manager finds a bare id in an index.
     */
    private String condition(MessageReference message, boolean behindAnother) {
        String selector = loop.source().selector();
        boolean shared = hasDelay() && (behindAnother || chooser.holdsId(message.messageId()));
        return shared || mayReachThreshold(message) ? SharedMessageIds.withCount(message, selector) : selector;
    }

    private boolean mayReachThreshold(MessageReference message) {
        boolean sessionsChoose = !hasDelay() && loop.direct().isEnabled();
        int count = message.backoutCount();
        return sessionsChoose && count > 0 && count < loop.source().queue().origin().knownThreshold();
    }

    /** Where selectors are faulty, a get names only the id, provided that this gives one of the port's messages. */
    private String leastCondition(MessageReference message) throws JMSException, MQException {
        MessageReference first = selecting == null ? null : browser.firstWithId(message.messageId());
        return first != null && selecting.selectsFirst(first) ? null : loop.source().selector();
    }

    private final class MarkedMessage implements Fetch {

        private final Picked<MessageReference> picked;
        private final MessageReference message;
        private final String condition;
        private final boolean behindAnother;
        private Get way;
        private boolean queueInUse;

        MarkedMessage(Picked<MessageReference> picked, String condition, Get way, boolean behindAnother) {
            this.behindAnother = behindAnother;
            this.picked = picked;
            message = picked.message();
            this.way = way;
            this.condition = condition;
        }

        @Override
        public void run(PooledSession session, Bean bean) throws JMSException {
            Optional.ofNullable(ContextLoader.callAsAdapter(() -> get(session))).ifPresent(bean::deliver);
        }

        private Message get(PooledSession session) throws JMSException {
            Message received = null;
            try {
                if (way != Get.BY_ID && !loop.direct().open(session)) {
                    way = Get.BY_ID;
                }
                received = switch (way) {
                    case FIRST_NEW -> loop.direct().receive(session);
                    case FIRST_WITH_COUNT -> session.keptConsumer(
                            SharedMessageIds.withCount(message, loop.source().selector())).receiveNoWait();
                    case NEW_BY_ID, BY_ID -> getById(session);
                };
                return received;
            } finally {
                if (!queueInUse) { // otherwise the message is still marked, and the chooser offers it again later
                    chooser.asked(picked, received == null ? way != Get.BY_ID : (way != Get.BY_ID || behindAnother)
                            && !message.isSameMessage(loop.requeue().reference(received)));
                }
            }
        }

        private Message getById(PooledSession session) throws JMSException {
            String wanted = way == Get.BY_ID ? condition : JmsLookup.both(DirectReceiver.NEVER_BACKED_OUT, condition);
            try (MessageConsumer consumer = session.jms().createConsumer(loop.source().queue().queue(),
                    JmsLookup.selector(message.messageId(), wanted))) {
                Message received = consumer.receiveNoWait();
                if (received == null && way == Get.NEW_BY_ID) {
                    if (missedById.size() >= MOST_MISSED) {
                        missedById.clear(); // most have been taken by another session
                    }
                    missedById.add(message);
                } else if (received != null && way == Get.BY_ID && !received.getJMSRedelivered()) {
                    loop.direct().overlooked();
                }
                return received;
            } catch (JMSException e) {
                if (access.exclusive() && MqFailure.of(e).isQueueInUse()) {
                    queueInUse = true; // another server is at its get
                    return null;
                }
                throw e;
            }
        }

        @Override
        public Optional<String> messageId() {
            return way == Get.FIRST_NEW || way == Get.FIRST_WITH_COUNT ? Optional.empty()
                    : Optional.of(message.messageId());
        }

        @Override
        public void finished() {
            chooser.finished(picked);
        }
    }
}
