// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.port.status.SubscriptionQueues;
import java.util.List;

/** The console's copy of the adapter's interface of the same name, which documents it. */
public interface QueueAccessMXBean {
    String getConnection();

    String getInputQueue();

    SubscriptionQueues getSubscription();

    String getBackoutRequeueQueue();

    String open(double perSecond);

    String openOnMember(String queueManagerId, double perSecond);

    void close(String session);

    QueueManagerInfo queueManager(String session);

    String baseName(String session, String queue);

    String backoutQueue(String session, String queue);

    int depth(String session, String queue);

    boolean seek(String session, String queue, String name);

    List<ScannedMessage> scan(String session, String queue, ContentFilter filter);

    List<ScannedMessage> scanAtMost(String session, String queue, ContentFilter filter, int most);

    List<String> names(String session, String queue, String messageId);

    MessageHeaders read(String session, String queue, String name, int bodyBytes);

    byte[] body(String session, int offset, int length);

    List<String> export(String session, String format);

    TransferResult transfer(String session, Transfer transfer);

    TransferResult edit(String session, Transfer transfer, byte[] body);

    String trashProblem(String session, String queue);

    List<Described> descriptors(String session, String queue, List<String> names);

    TransferResult moveAs(String session, Transfer transfer, Descriptor descriptor);

    TransferResult editAndKeep(String session, Transfer transfer, byte[] body, String trash, Descriptor descriptor);

    void noteHandled(String messageId, String text, String operator);

    record QueueManagerInfo(String name, String id, String deadLetterQueue) {
    }

    record MessageHeaders(String name, List<String> names, List<String> values, String format, int ccsid,
            String charset, int bodyLength) {
    }
}
