// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import io.github.backstop.port.status.SubscriptionQueues;
import java.util.List;

/**
 * Queue access with a port's credentials, whether or not the port runs:
 * {@code io.github.backstop:type=QueueAccess,name="LP.ORDERS"}.
 *
 * <p>A session is one connection with a browse cursor for each queue. No unit of work stays open between calls. Bad
 * arguments cause IllegalArgumentException, and refusals IllegalStateException.
 */
public interface QueueAccessMXBean {
    /** Returns a description that is equal for ports that reach the same queue manager as the same user. */
    String getConnection();

    /** Returns the port's queue as configured; empty for a topic. */
    String getInputQueue();

    /** Returns what a port on a topic knows of its queues, without asking the queue manager. */
    SubscriptionQueues getSubscription();

    /** Returns the port's backoutRequeueQueue; empty if it has none. */
    String getBackoutRequeueQueue();

    /** Connects and returns the session's id. It moves at most {@code perSecond} messages; 0 sets no limit. */
    String open(double perSecond);

    /** As {@link #open}, on the member of the port's group that has this QMID. */
    String openOnMember(String queueManagerId, double perSecond);

    /** Ends a wait for the rate limit at once, and disconnects after the current call. */
    void close(String session);

    QueueManagerInfo queueManager(String session);

    /** Resolves an alias. Returns an empty string for a name that the queue manager does not know. */
    String baseName(String session, String queue);

    /** Returns the queue's BOQNAME. */
    String backoutQueue(String session, String queue);

    int depth(String session, String queue);

    /** Puts the cursor on a message and returns true. Otherwise, as for an empty name, rewinds the cursor. */
    boolean seek(String session, String queue, String name);

    /** Returns the next few messages, marking those that match; none at the end of the queue. */
    List<ScannedMessage> scan(String session, String queue, ContentFilter filter);

    /** As {@link #scan}, for a caller that may need only the next message or two. */
    List<ScannedMessage> scanAtMost(String session, String queue, ContentFilter filter, int most);

    /** Returns the exact names of the messages that have this MsgId. */
    List<String> names(String session, String queue, String messageId);

    /** Returns the MsgIds of the first messages, without reading their data. */
    List<String> messageIds(String session, String queue, int most);

    /** Reads the named message or, for an empty name, the next. Returns null if there is none. */
    MessageHeaders read(String session, String queue, String name, int bodyBytes);

    /** Returns a part of the body that was last read; no bytes past its end. */
    byte[] body(String session, int offset, int length);

    /** Returns the named or, for an empty name, the next message in a file's format; null if it is not there. */
    Exported export(String session, String queue, String name, String format);

    /**
     * Resends, moves or deletes messages of one queue in their order, and logs their ids. Several share a unit of work
     * where that is safe. It ends after the first result that is REFUSED or CANCELLED. After an exception, any of the
     * transfers may have been made. A session answers DONE again for the last 100 that it has made by exact names.
     *
     * @param descriptors none, or for each move the fields that it gives the message
     * @param mayShare    false if a port of another server may read the queue, so that each message must go alone
     */
    List<TransferResult> transferAll(String session, List<Transfer> transfers, List<Descriptor> descriptors,
            boolean mayShare);

    /** Resends a message with another body. Requires the system property {@code backstop.messages.edit=true}. */
    TransferResult edit(String session, Transfer transfer, byte[] body);

    /** Returns why the port's user cannot put messages on this queue and get them back; empty if it can. */
    String trashProblem(String session, String queue);

    /** Returns how many more messages the queue takes; Integer.MAX_VALUE if the port's user may not ask it. */
    int trashRoom(String session, String queue);

    /** Describes the messages that have these exact names, and all that have these MsgIds. Moves the cursor. */
    List<Described> descriptors(String session, String queue, List<String> names);

    /** Describes the next few messages; none at the end of the queue. */
    List<Described> nextDescriptors(String session, String queue);

    /** The same for a redrive. The filter has the patterns of a rules table; a blank one matches all dead letters. */
    List<DeadLetterScan> nextDeadLetters(String session, String queue, String filter);

    /** As {@link #edit}, and in the same unit of work puts the original on the trash queue, with these fields. */
    TransferResult editAndKeep(String session, Transfer transfer, byte[] body, String trash, Descriptor descriptor);

    /** Tells the port what a job has done with a message of its input queue, such as "was deleted". */
    void noteHandled(String messageId, String text, String operator);

    /** @param pieces of the text, none of which is long */
    record Exported(String name, List<String> pieces) {
    }

    /** Identifies the queue manager that a session has reached. */
    record QueueManagerInfo(String name, String id, String deadLetterQueue) {
    }

    /** The fields of a message as parallel lists, and how its body is written. */
    record MessageHeaders(String name, List<String> names, List<String> values, String format, int ccsid,
            String charset, int bodyLength) {
    }
}
