// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.mq.SideConnections;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Browses descriptors without data through IBM's base classes, so a damaged message shows like any other. */
public final class DescriptorBrowser implements AutoCloseable {

    private static final int BROWSE = CMQC.MQGMO_ACCEPT_TRUNCATED_MSG | CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2
            | CMQC.MQGMO_FAIL_IF_QUIESCING;

    private final String port;
    private final SearchedQueue searched;
    private final MQQueueManager connection;
    private final MQQueue queue;

    private DescriptorBrowser(String port, SearchedQueue searched, MQQueueManager connection, int options)
            throws MQException {
        this.port = port;
        this.searched = searched;
        this.connection = connection;
        // A handle that reads ahead refuses changed get options (2457).
        queue = connection.accessQueue(searched.queue().name(),
                options | CMQC.MQOO_BROWSE | CMQC.MQOO_NO_READ_AHEAD | CMQC.MQOO_FAIL_IF_QUIESCING);
    }

    /** Opens the loop's queue on a new connection to the loop's queue manager. */
    public static DescriptorBrowser open(DeliveryLoop loop, int options) throws MQException {
        return open(loop.source(), SearchedQueue.of(loop), options);
    }

    static DescriptorBrowser open(MessageSource source, SearchedQueue searched, int options) throws MQException {
        return open(source.port(), source.connections(), searched, options);
    }

    private static DescriptorBrowser open(String port, MqConnections connections, SearchedQueue searched, int options)
            throws MQException {
        MQQueueManager connection = searched.queue().origin().connect(connections);
        try {
            return new DescriptorBrowser(port, searched, connection, options);
        } catch (MQException e) {
            connection.disconnect();
            throw e;
        }
    }

    /** Runs a short call with a browser on a shared connection. The call must not close the browser. */
    static <T> T borrow(String port, MqConnections connections, PortQueue queue,
                        SideConnections.Call<DescriptorBrowser, T, MQException> call) throws MQException {
        return queue.origin().side(connections).call(manager -> {
            DescriptorBrowser browser = new DescriptorBrowser(port, new SearchedQueue(queue, Requeue.NONE, null),
                    manager, 0);
            try {
                return call.on(browser);
            } finally {
                browser.queue.close();
            }
        });
    }

    /** Opens a second handle, which ends with this one's connection. */
    public DescriptorBrowser another(int options) throws MQException {
        return new DescriptorBrowser(port, searched, connection, options);
    }

    public MQQueueManager connection() {
        return connection;
    }

    /** Returns the first message that the options allow, or null. */
    public MessageReference first(int options, Duration wait) throws MQException {
        MQGetMessageOptions get = options(CMQC.MQGMO_BROWSE_FIRST | options | (wait.isZero() ? 0 : CMQC.MQGMO_WAIT));
        get.waitInterval = (int) wait.toMillis();
        return browse(get, null);
    }

    /** Returns that very message as it is now, or null if it is gone or being delivered. */
    public MessageReference find(MessageReference message, int options) throws MQException {
        return withToken(message.token(), options);
    }

    private MessageReference withToken(String token, int options) throws MQException {
        MQGetMessageOptions get = options(CMQC.MQGMO_BROWSE_FIRST | options);
        get.matchOptions = CMQC.MQMO_MATCH_MSG_TOKEN;
        get.msgToken = HexFormat.of().parseHex(token);
        return browse(get, null);
    }

    /** Returns the first message with the id (null for any) that passes the test, or null. */
    public MessageReference search(String messageId, int options, Predicate<MessageReference> test) throws MQException {
        MessageReference message = browse(options(CMQC.MQGMO_BROWSE_FIRST | options), messageId);
        while (message != null && !test.test(message)) {
            message = browse(options(CMQC.MQGMO_BROWSE_NEXT | options), messageId);
        }
        return message;
    }

    /** Returns the message that a get by that id would take, or null. */
    public MessageReference firstWithId(String messageId) throws MQException {
        return search(messageId, CMQC.MQGMO_NONE, any -> true);
    }

    /** Returns the first messages with the id (null for any), in the order of the queue. */
    public List<MessageReference> list(String messageId, int options, int most) throws MQException {
        List<MessageReference> found = new ArrayList<>();
        search(messageId, options, message -> found.add(message) && found.size() >= most);
        return found;
    }

    /** Reads from that message on, or from the head, on a connection of its own; nothing if the message has gone. */
    static List<Found> read(String port, MqConnections connections, PortQueue queue, Optional<Found> first, int most)
            throws MQException {
        try (DescriptorBrowser browser = open(port, connections, new SearchedQueue(queue, Requeue.NONE, null), 0)) {
            List<Found> read = new ArrayList<>();
            MessageReference message = first.isPresent() ? browser.withToken(first.get().token(), CMQC.MQGMO_NONE)
                    : browser.first(CMQC.MQGMO_NONE, Duration.ZERO);
            while (message != null) {
                read.add(describe(message));
                message = read.size() < most ? browser.browse(options(CMQC.MQGMO_BROWSE_NEXT), null) : null;
            }
            return read;
        }
    }

    public static Found describe(MessageReference message) {
        return new Found(message.token(), message.messageId(), message.backoutCount());
    }

    public List<MessageReference> withId(String messageId) throws MQException {
        return list(messageId, CMQC.MQGMO_NONE, Integer.MAX_VALUE);
    }

    /**
     * What the first bytes of a message tell.
     *
     * @param claimsTooMuch see {@link HeaderLengths}
     */
    record Start(MessageReference message, int length, boolean claimsTooMuch) { }

    /** Reads that many bytes of each of the first messages. */
    List<Start> starts(int most, int bytes) throws MQException {
        List<Start> starts = new ArrayList<>();
        while (starts.size() < most) {
            MQMessage message = new MQMessage();
            MQGetMessageOptions get = options(starts.isEmpty() ? CMQC.MQGMO_BROWSE_FIRST : CMQC.MQGMO_BROWSE_NEXT);
            if (!browse(message, get, bytes)) {
                break;
            }
            int length = message.getTotalMessageLength();
            starts.add(new Start(searched.requeue().reference(message, get.msgToken), length,
                    HeaderLengths.exceedMessage(message.format, message.encoding, data(message), length)));
        }
        return starts;
    }

    private static byte[] data(MQMessage message) {
        try {
            message.seek(0);
            byte[] data = new byte[message.getDataLength()];
            message.readFully(data);
            return data;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MQGetMessageOptions options(int options) {
        MQGetMessageOptions get = new MQGetMessageOptions();
        get.options = BROWSE | options;
        get.matchOptions = CMQC.MQMO_NONE;
        return get;
    }

    private MessageReference browse(MQGetMessageOptions get, String messageId) throws MQException {
        MQMessage message = new MQMessage();
        if (messageId != null) {
            get.matchOptions = CMQC.MQMO_MATCH_MSG_ID;
            message.messageId = HexFormat.of().parseHex(messageId.substring("ID:".length()));
        }
        return browse(message, get, 0) ? searched.requeue().reference(message, get.msgToken) : null;
    }

    private boolean browse(MQMessage message, MQGetMessageOptions get, int bytes) throws MQException {
        try {
            queue.get(message, get, bytes);
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_NO_MSG_AVAILABLE) {
                return false;
            } else if (e.getCompCode() != CMQC.MQCC_WARNING) {
                throw e;
            }
        }
        return true;
    }

    @Override
    public void close() {
        try {
            connection.disconnect();
        } catch (MQException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text());
        }
    }
}
