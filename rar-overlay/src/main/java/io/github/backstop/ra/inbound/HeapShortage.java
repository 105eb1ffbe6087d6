// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.Backoff;
import io.github.backstop.runtime.PortTime;
import jakarta.jms.JMSException;
import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a full heap from turning good messages into poison. A get that runs out of memory raises its message's backout
 * count, so the next get waits until the heap has room for that message, and sessions then take turns for a while.
 *
 * <p>The error can leave IBM's client without its receiving thread, or hanging in a close. So the port gets a new
 * connection too, and this object outlives the delivery loop. Thread safe.
 */
public final class HeapShortage {
    static final String NEW_CONNECTION = "the server ran out of memory (OutOfMemoryError) while IBM's client was "
            + "using the connection";
    /** The client holds up to four copies of a message while it gets it, and the bean needs one more. */
    private static final int COPIES = 5;
    /** Assumed for messages that cannot be browsed: the default MAXMSGL. */
    private static final int USUAL_LENGTH = 4 << 20;
    private static final int LONGEST_MESSAGE = 100 << 20;
    private static final int HEADER_BYTES = 32_768;
    private static final int DEEPEST_CAUSE = 30;

    /** Held by the one session that may get during a shortage. */
    private final ReentrantLock turn = new ReentrantLock();
    private volatile boolean active;
    private volatile Throwable error; // null while a shortage is only suspected
    private volatile boolean needsConnection;
    private volatile boolean socketLost;

    // guarded by this
    private final Backoff backoff = new Backoff();
    private int failures;
    private int turnsLeft;
    private long notBeforeNanos;

    // guarded by turn
    private int examinedFailures;
    private int longest;

    private final PortTime time;

    HeapShortage(PortTime time) {
        this.time = time;
    }

    /** Returns whether the failure was for lack of heap. Allocates nothing. */
    static boolean explains(Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) { // no heap would hold an array that exceeds the VM's limit
                return cause.getMessage() == null || !cause.getMessage().endsWith("exceeds VM limit");
            }
        }
        return false;
    }

    /** Call it before a failed get is rolled back. Returns whether the failure was for lack of heap. */
    public boolean note(Throwable thrown) {
        if (!explains(thrown)) {
            return false;
        }
        begin(thrown);
        needsConnection = true;
        return true;
    }

    /** If the client's receiving thread runs out of memory, all that shows may be a broken connection. */
    void connectionBroke() {
        if (headroom() < LONGEST_MESSAGE) {
            suspect();
        }
    }

    /** The client's receiving thread has died unnoticed. */
    void lostSocket() {
        socketLost = true;
        suspect();
    }

    /**
     * IBM's client goes on offering a socket whose receiving thread has died to new connections, which then hang. So
     * a port that may have lost one shares no socket any more. A member of a group keeps its own way to connect.
     */
    MessageSource forNewConnection(MessageSource source) {
        socketLost = socketLost || needsConnection;
        ConnectionSettings usual = source.connections().settings();
        if (!socketLost || usual.isGroup() || (usual.queueManager().isBlank() && usual.addresses().size() > 1)) {
            return source;
        }
        Map<String, String> options = new HashMap<>(usual.options());
        options.put("shareConvAllowed", "false");
        MqConnections unshared = new MqConnections(new ConnectionSettings(usual.hostName(), usual.port(),
                usual.channel(), usual.queueManager(), usual.connectionNameList(), usual.ccdtUrl(), usual.userName(),
                usual.password(), usual.clientId(), usual.applicationName(), options));
        return new MessageSource(source.port(), source.bean(), unshared, source.destination(), source.selector(),
                source.duplicatesAllowed(), source.startTimeout(), source.poolTimeout(), source.work(), source.lives());
    }

    /** The next get first makes sure that the heap has room. */
    private void suspect() {
        if (!active) {
            begin(null);
        }
    }

    private synchronized void begin(Throwable thrown) {
        if (!active) {
            backoff.reset();
        }
        active = true;
        error = thrown;
        failures++;
        turnsLeft = -1;
        notBeforeNanos = time.nanos() + (turn.isHeldByCurrentThread() ? backoff.next().toNanos() : 0);
    }

    /**
     * Call it before a loop's finders start. A timer then reconnects the port after a shortage, because the thread that
     * met the error may have had no memory to report it.
     *
     * @throws JMSException if a connection consumer would fail on the waiting messages
     */
    void watch(DeliveryLoop loop) throws JMSException, MQException {
        needsConnection = false;
        if (loop.type().loadsSessions() && loop.source().destination() instanceof PortQueue) {
            requireRoom(loop);
            SilentConsumerCheck.start(loop);
        }
        if (mayReconnect(loop)) {
            new ConsumerWatch(loop, () -> needsConnection, NEW_CONNECTION).start();
        }
    }

    private void requireRoom(DeliveryLoop loop) throws JMSException, MQException {
        if (!active) {
            return;
        }
        turn.lock();
        try {
            examine(loop, SearchedQueue.of(loop), null);
            if (!hasRoom()) {
                InboundLog.HEAP_SHORTAGE.log(loop.source().port(), longest, needed() >> 20);
                loop.activation.notAttempted();
                throw new JMSException("the heap has no room for the next message (OutOfMemoryError)");
            }
        } finally {
            turn.unlock();
        }
    }

    /** A non-durable subscription would lose its publications. */
    private static boolean mayReconnect(DeliveryLoop loop) {
        return !loop.source().destination().isNonDurable();
    }

    /** Returns false if this thread's session must end its wait for a message. */
    public boolean mayGet() {
        return !active || turn.isHeldByCurrentThread();
    }

    /** Returns whether the session may get a message now. Call {@link #leave} afterwards in any case. */
    boolean enter(DeliveryLoop loop, PooledSession session) throws JMSException, MQException {
        if (!active) {
            return true;
        } else if (!turn.tryLock()) {
            return false;
        }
        int failed = failures();
        Throwable cause = error;
        if (failed != examinedFailures) {
            boolean damaged = examine(loop, session, cause);
            examinedFailures = failed;
            if (damaged || (cause == null && hasRoom())) {
                return end(failed);
            }
            InboundLog.HEAP_SHORTAGE.log(loop.source().port(), longest, needed() >> 20);
        }
        if (needsConnection && mayReconnect(loop)) {
            return false;
        } else if (!isDue() || !hasRoom()) {
            loop.activation.beanUnavailable(loop.source().bean(), cause == null
                    ? new OutOfMemoryError("the heap has no room for the next message") : cause);
            return false;
        }
        countTurn(failed, loop.settings().maximumSessions());
        return true;
    }

    void leave() {
        if (turn.isHeldByCurrentThread()) {
            turn.unlock();
        }
    }

    private synchronized int failures() {
        return failures;
    }

    private synchronized boolean isDue() {
        return time.nanos() - notBeforeNanos >= 0;
    }

    /** Each session may have backed out one message, and may hold the reference to another that goes first. */
    private synchronized void countTurn(int failed, int sessions) {
        turnsLeft = (turnsLeft < 0 ? 2 * sessions + 1 : turnsLeft) - 1;
        if (turnsLeft == 0) {
            end(failed);
        }
    }

    /** Returns false if another get has failed meanwhile. */
    private synchronized boolean end(int failed) {
        if (failed == failures) {
            active = false;
            needsConnection = false;
            error = null;
        }
        return !active;
    }

    /** Learns how long the next messages are. Returns whether a damaged one explains the error; that one is moved. */
    private boolean examine(DeliveryLoop loop, PooledSession session, Throwable cause)
            throws JMSException, MQException {
        longest = USUAL_LENGTH;
        try {
            if (!(loop.source().destination() instanceof PortTopic topic)) {
                return examine(loop, SearchedQueue.of(loop), cause);
            }
            try (ManagedQueue queue = ManagedQueue.open(loop, topic, session)) {
                return examine(loop, queue.searched(), cause);
            }
        } catch (JMSException | MQException e) {
            if (MqFailure.of(e).kind() != MqFailure.Kind.CONSUMER_FAILED) {
                throw e;
            }
            AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            return false;
        }
    }

    private boolean examine(DeliveryLoop loop, SearchedQueue queue, Throwable cause) throws MQException {
        List<DescriptorBrowser.Start> head;
        try (DescriptorBrowser browser = DescriptorBrowser.open(loop.source(), queue, 0)) {
            head = browser.starts(Math.max(64, 2 * loop.settings().maximumSessions()), HEADER_BYTES);
        }
        longest = head.stream().mapToInt(DescriptorBrowser.Start::length).max().orElse(0);
        List<MessageReference> damaged = head.stream().filter(start -> cause != null && start.claimsTooMuch())
                .map(DescriptorBrowser.Start::message).filter(message -> message.backoutCount() > 0).toList();
        damaged.forEach(message -> queue.requeue().moveUnreadable(message, cause));
        return !damaged.isEmpty();
    }

    /** At most half the heap, so that a message that needs less than the estimate is not held for ever. */
    private long needed() {
        return Math.min((long) COPIES * longest, Runtime.getRuntime().maxMemory() / 2);
    }

    private static long headroom() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    }

    /** Garbage counts as used, so only an allocation can show that there is room after all. */
    private boolean hasRoom() {
        byte[][] trial = null;
        try {
            if (headroom() < needed()) {
                trial = new byte[COPIES][(int) (needed() / COPIES)];
            }
            return true;
        } catch (OutOfMemoryError stillShort) {
            return false;
        } finally {
            Reference.reachabilityFence(trial); // or the compiler could leave the allocation out
        }
    }
}
