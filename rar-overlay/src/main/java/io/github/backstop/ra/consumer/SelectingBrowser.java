// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.Fetch;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.MigrationMode;
import io.github.backstop.ra.inbound.SelectorCheck;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Marks the messages that a selector matches. The base classes cannot select, so a JMS browser shows them. That cannot
 * wait, so a base handle waits for any new message. The browser also ends silently at a message that it cannot read,
 * so each message that is left on the queue after a pass is examined once. An unreadable one is offered to a session,
 * whose get applies the selector.
 *
 * <p>The browser would move a message that it meets at BOTHRESH, so it leaves those out if it can. A leftover at the
 * threshold is offered to the port's mover or a session instead. Browsing it without the selector would move another
 * consumer's message.
 *
 * <p>If failed messages wait, the JMS browser shows only new ones, or it would read all that wait in each pass. So it
 * does with several sessions and a BOTHRESH, where each rollback would begin a new pass.
 * {@link Arrivals} then shows each backed-out message once, and the get that follows its delay applies the selector.
 * Where sessions can receive directly, its sweep replaces the examination of each leftover.
 */
final class SelectingBrowser {

    /** Between two passes, so that a queue full of other consumers' messages does not hold up this port's. */
    private static final int MOST_EXAMINED = 50;
    /** After a pass that an arrival has caused in vain, so that a stream of others' messages shares its passes. */
    private static final Duration AFTER_EMPTY_PASS = Duration.ofMillis(25);
    private static final int MOST_FOREIGN = 10_000;

    private final DeliveryLoop loop;
    private final DescriptorBrowser marks;
    private final DescriptorBrowser leftovers;
    private final Arrivals arrivals; // null if the JMS browser shows backed-out messages too
    private final JmsLookup lookup;
    private final SelectorCheck check;
    private final int threshold;
    /** The tokens of backed-out messages that the selector does not match. */
    private final Set<String> foreign = new HashSet<>();
    private final UnwantedMessages unwanted; // null if what is not selected stays
    private final Consumer<MessageReference> passedOver;
    private final Deque<MessageReference> suspects = new ArrayDeque<>();
    private String passSelector;
    private QueueBrowser browser; // null = the next pass begins at the first message
    private Enumeration<?> shown;
    private long backouts; // of the loop, when the pass began
    private boolean queueEmpty;
    private boolean atEnd;
    private boolean wokenInVain;
    private Fetch sweep; // null unless one is due
    private MessageReference offered;

    SelectingBrowser(DeliveryLoop loop, DescriptorBrowser marks, Supplier<Optional<List<String>>> selectors,
                     Consumer<MessageReference> passedOver) throws JMSException, MQException {
        if (loop.mode().delaysMessages()) {
            MigrationMode.refuse(loop);
        }
        this.passedOver = passedOver;
        this.loop = loop;
        this.marks = marks;
        leftovers = marks.another(0);
        arrivals = showsOnlyNew(loop) ? new Arrivals(loop, marks.another(0)) : null;
        check = SelectorCheck.of(loop);
        // Not transacted, so that the client commits the moves that it makes while browsing.
        lookup = new JmsLookup(loop.connection().createSession(false, Session.AUTO_ACKNOWLEDGE),
                loop.source().queue().queue());
        unwanted = loop.settings().messageRetention() ? null : new UnwantedMessages(loop, marks, lookup, selectors);
        threshold = avoidedThreshold(loop);
        int limit = arrivals == null ? threshold : 1;
        passSelector = JmsLookup.below(limit, loop.source().selector());
        try {
            beginPass();
        } catch (JMSException e) {
            if (limit == 0 || !JmsLookup.isRefusal(e)) {
                throw e;
            }
            passSelector = loop.source().selector();
            beginPass(); // throws again if it is the user's selector that is invalid
            check.refused(JmsLookup.below(1, null));
        }
    }

    private static boolean showsOnlyNew(DeliveryLoop loop) throws JMSException {
        return loop.mode().delaysMessages() || (loop.settings().maximumSessions() > 1 && avoidedThreshold(loop) > 0);
    }

    /** Returns BOTHRESH, or 0 if the browser cannot leave out the messages that have reached it. */
    private static int avoidedThreshold(DeliveryLoop loop) throws JMSException {
        return MigrationMode.isOn(loop.connection()) ? 0 : loop.source().queue().origin().knownThreshold();
    }

    /**
     * Returns the backout count from which a JMS browse for a message must leave it out, or 0. Another server can
     * take the message to BOTHRESH between two of the port's calls.
     */
    private int limit(int seenCount) {
        return seenCount < threshold && !check.isFaulty() ? threshold : 0;
    }

    private String belowLimit(MessageReference message) {
        return JmsLookup.below(limit(message.backoutCount()), loop.source().selector());
    }

    /** Returns the next selected message, marked, or null after at most about that long. */
    MessageReference mark(Duration wait) throws JMSException, MQException {
        if (queueEmpty) {
            queueEmpty = leftovers.first(CMQC.MQGMO_NONE, wait) == null;
            atEnd = queueEmpty;
            return null;
        }
        MessageReference failed = arrivals == null ? null : nextBackedOut();
        if (failed != null) {
            return failed;
        } else if (arrivals == null && backouts != loop.backouts()) {
            endPass(); // a message went back to the queue, perhaps in front of the last one shown
        }
        if (browser == null) {
            beginPass();
        }
        Message message = JmsLookup.next(shown);
        atEnd = message == null;
        if (atEnd) {
            endPass();
            return sweeps() ? awaitArrival(wait) : examineLeftovers(wait);
        }
        MessageReference selected = loop.requeue().reference(message);
        wokenInVain = false;
        // With faulty selectors, the pass also shows the messages that wait.
        MessageReference marked = arrivals != null && selected.backoutCount() > 0 ? null : markSelected(selected);
        if (marked == null) {
            passedOver.accept(selected);
        } else if (arrivals != null) {
            arrivals.shown(marked);
        }
        return marked;
    }

    /** Returns whether {@link #mark} gave null because no further message is selected. */
    boolean isAtEnd() {
        return atEnd;
    }

    /** Looks at one message for each that the port delivers, and at more if it has nothing to deliver. */
    private MessageReference nextBackedOut() throws JMSException, MQException {
        for (int looks = browser == null ? MOST_EXAMINED : 1; looks > 0; looks--) {
            MessageReference next = arrivals.next(Duration.ZERO);
            if (next == null || isOwnRetry(next)) {
                return next;
            }
        }
        return null;
    }

    /** A port with retryFor lists what it is shown, so it is not shown another consumer's failures. */
    private boolean isOwnRetry(MessageReference message) throws JMSException, MQException {
        if (message.backoutCount() == 0 || foreign.contains(message.token())) {
            return false;
        }
        String id = message.messageId();
        if (!loop.mode().isTimed() || loop.failures().states().hasId(id)
                || loop.source().queue().origin().isKnownAsPoison(message.backoutCount())) {
            return true; // its get applies the selector
        } else if (check.findsFault(id, true)) {
            return selectsFirst(message) || isUnreadable(message);
        } else if (!check.matchesIds() || !lookup.showsNone(id, belowLimit(message)) || isUnreadable(message)) {
            return true;
        }
        if (foreign.size() >= MOST_FOREIGN) {
            foreign.clear();
        }
        if (message.equals(marks.find(message, CMQC.MQGMO_NONE))) { // or a delivery has hidden it from the selector
            foreign.add(message.token());
        }
        return false;
    }

    private boolean sweeps() {
        return arrivals != null && unwanted == null && loop.direct().isEnabled();
    }

    /** Returns a receive that a session is to make for the sake of unreadable messages, or null. */
    Fetch dueSweep() {
        Fetch due = sweep;
        sweep = null;
        return due;
    }

    /** A pass follows even without an arrival, because marks expire. */
    private MessageReference awaitArrival(Duration wait) throws JMSException, MQException {
        if (!wokenInVain && leftovers.first(CMQC.MQGMO_NONE, Duration.ZERO) == null) {
            queueEmpty = true;
            arrivals.forgetUnshown();
            return null;
        }
        sweep = arrivals.dueSweep();
        if (sweep != null || !arrivals.isCaughtUp() || wait.isZero()) {
            return null;
        } else if (wokenInVain) {
            loop.pause(wait.compareTo(AFTER_EMPTY_PASS) < 0 ? wait : AFTER_EMPTY_PASS);
        }
        MessageReference next = arrivals.next(wait);
        wokenInVain = next != null && next.backoutCount() == 0;
        return next != null && isOwnRetry(next) ? next : null;
    }

    /** Returns whether {@link #mark} returned the message without knowing that it is selected. */
    boolean suspects(MessageReference message) {
        return message.equals(offered) || (arrivals != null && message.backoutCount() > 0);
    }

    BaseSelection selection(MessageReference message) {
        return BaseSelection.ask(loop.source(), marks.connection(), message, loop.source().selector());
    }

    /** Returns whether the message is the first with its id and count that the port's selector matches. */
    boolean selectsFirst(MessageReference message) throws JMSException {
        if (check.findsFault(message.messageId(), message.backoutCount() > 0)) {
            MessageReference first = lookup.search(loop.source().selector(), other ->
                    other.messageId().equals(message.messageId()) && other.backoutCount() == message.backoutCount());
            return first != null && message.isSameMessage(first);
        }
        try (QueueBrowser sameId = lookup.session().createBrowser(lookup.queue(), JmsLookup.selector(
                message.messageId(), SharedMessageIds.withCount(message, loop.source().selector())))) {
            Message first = JmsLookup.next(sameId.getEnumeration());
            return first != null && message.isSameMessage(loop.requeue().reference(first));
        }
    }

    private MessageReference examineLeftovers(Duration wait) throws JMSException, MQException {
        if (suspects.isEmpty()) {
            suspects.addAll(leftovers.list(null, Arrivals.NOT_YET_SEEN, MOST_EXAMINED));
        }
        boolean arrived = !suspects.isEmpty(); // perhaps after the pass
        boolean postponed = false;
        while (!suspects.isEmpty()) {
            MessageReference suspect = suspects.remove();
            if (arrivals != null && suspect.backoutCount() > 0) {
                continue;
            } else if (loop.requeue().holdsBack(suspect)) {
                offered = suspect;
                return suspect;
            }
            // With a limit, the browse is more than an id, so the queue manager may have to read the queue for it.
            boolean unselected = limit(suspect.backoutCount()) > 0
                    && selection(suspect) == BaseSelection.NOT_SELECTED;
            if (!unselected && isUnreadable(suspect)) {
                // A get would take a selected message with the same id first; then this one is examined again later.
                if (!lookup.shows(1, suspect.messageId(), belowLimit(suspect))) {
                    offered = suspect;
                    return suspect;
                }
                leftovers.find(suspect, CMQC.MQGMO_UNMARK_BROWSE_HANDLE);
                postponed = true;
            }
        }
        if (unwanted != null) {
            unwanted.takeAway(limit(0));
        }
        if (postponed) {
            loop.pause(wait);
        } else if (!arrived) {
            queueEmpty = leftovers.first(CMQC.MQGMO_NONE, Duration.ZERO) == null;
            if (!queueEmpty) { // a pass follows even without an arrival: marks expire, and other ports stop
                leftovers.first(CMQC.MQGMO_UNMARKED_BROWSE_MSG, wait);
            }
        }
        return null;
    }

    private MessageReference markSelected(MessageReference selected) throws MQException {
        List<MessageReference> sameCount = new ArrayList<>();
        MessageReference found = marks.search(selected.messageId(), CMQC.MQGMO_UNMARKED_BROWSE_MSG,
                candidate -> candidate.backoutCount() == selected.backoutCount() && sameCount.add(candidate)
                        && candidate.isSameMessage(selected));
        if (found == null && !sameCount.isEmpty()
                && marks.search(selected.messageId(), CMQC.MQGMO_NONE, selected::isSameMessage) == null) {
            found = sameCount.get(0); // the two APIs may read an invalid put time differently; the get still selects
        }
        return found == null ? null : marks.find(found, MarkingFinder.MARK);
    }

    /** Also true behind an unreadable message with the same id, which costs no more than a get. */
    private boolean isUnreadable(MessageReference message) throws JMSException, MQException {
        int limit = limit(message.backoutCount());
        List<MessageReference> sameId = leftovers.withId(message.messageId()).stream()
                .filter(other -> limit == 0 || other.backoutCount() < limit).toList();
        return sameId.contains(message)
                && !lookup.shows(sameId.indexOf(message) + 1, message.messageId(), JmsLookup.below(limit, null))
                && message.equals(leftovers.find(message, CMQC.MQGMO_NONE));
    }

    private void beginPass() throws JMSException {
        backouts = loop.backouts();
        browser = lookup.session().createBrowser(lookup.queue(), passSelector);
        shown = browser.getEnumeration();
    }

    private void endPass() throws JMSException {
        if (browser != null) {
            browser.close();
            browser = null;
        }
    }
}
