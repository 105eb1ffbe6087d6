// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.platform.IbmClientLog;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.FailureSource;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.journal.JournalRecorder;
import io.github.backstop.requeue.jms.JmsTraits;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Repeats in the server's log what IBM's client writes to mqjms.log when it moves a message that it cannot parse: it
 * tells its caller nothing. The client logs on the thread of the get, which identifies the port. No message is moved on
 * the strength of this, so a client that logs differently only costs the warning.
 *
 * <p>This is a filter because the client removes all handlers when it first logs.
 */
final class ClientLog implements Filter {

    static final ClientLog SHARED = new ClientLog();

    private static final Logger CLIENT = Logger.getLogger(IbmClientLog.LOGGER);
    private static final ThreadLocal<DeliveryLoop> PORT = new ThreadLocal<>();
    private static final ThreadLocal<Backlog> BACKLOG = new ThreadLocal<>();

    private volatile Filter previous;
    // guarded by this
    private int users;
    private boolean installed;

    private ClientLog() { }

    synchronized void retain() {
        users++;
        if (!installed) {
            previous = CLIENT.getFilter();
            CLIENT.setFilter(this);
            installed = true;
        }
    }

    /** The logger outlives the adapter, and must not keep its class loader. */
    synchronized void release() {
        if (--users == 0 && equals(CLIENT.getFilter())) {
            CLIENT.setFilter(previous);
            installed = false;
        }
    }

    /** This thread is about to get a message for the port. */
    static void listen(DeliveryLoop port) {
        PORT.set(port);
    }

    /** Also drops the warning that a marked message has gone, if the port's own sessions may have taken it. */
    static void listen(DeliveryLoop port, Backlog backlog) {
        listen(port);
        BACKLOG.set(backlog);
    }

    static void stopListening() {
        BACKLOG.set(null);
        PORT.set(null);
    }

    @Override
    public boolean isLoggable(LogRecord entry) {
        if (IbmClientLog.isMessageGone(entry) && BACKLOG.get() != null && BACKLOG.get().wasUsed()) {
            return false;
        }
        if (PORT.get() != null) {
            IbmClientLog.unparsed(entry).ifPresent(message ->
                    report(PORT.get(), message.messageId(), message.cause(), fingerprint(message.putTime())));
        }
        return previous == null || previous.isLoggable(entry);
    }

    private static void report(DeliveryLoop loop, String messageId, String error, Fingerprint fingerprint) {
        MessageSource source = loop.source();
        String cause = Privacy.ofThisServer().ofPort(source.port()).text(error);
        loop.unreadable().noteCause(cause);
        InboundLog.UNREADABLE.log(source.port(), messageId, cause);
        String origin = source.destination() instanceof PortTopic topic ? topic.subscription().topic()
                : source.queue().name();
        JournalRecorder.OF_THIS_SERVER.failedOn(source.port(),
                new FailureSource(origin, source.destination().origin().durableQueue()), source.bean(),
                new FailedDelivery(messageId, 1, new FailureCause("unreadable message", cause, ""), Instant.now())
                        .withFingerprint(fingerprint));
    }

    /** Without one, the journal would give this cause to every message with the same id. */
    private static Fingerprint fingerprint(Optional<String> putTime) {
        return putTime.map(time -> Fingerprint.of(Map.of(JmsTraits.PUT_TIME, time))).orElse(Fingerprint.NONE);
    }
}
