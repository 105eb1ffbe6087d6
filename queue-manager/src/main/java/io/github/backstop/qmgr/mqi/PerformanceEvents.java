// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.mqi;

import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.MessageDescriptor;
import io.github.backstop.formats.PcfHeader;
import io.github.backstop.formats.PcfMessage;
import io.github.backstop.formats.PcfParameter;
import io.github.backstop.formats.PutTime;
import io.github.backstop.qmgr.call.MqiException;
import io.github.backstop.qmgr.queue.Attribute;
import io.github.backstop.qmgr.queue.Attributes;
import io.github.backstop.qmgr.queue.CoreMessage;
import io.github.backstop.qmgr.queue.DepthEvent;
import io.github.backstop.qmgr.queue.LocalQueue;
import io.github.backstop.qmgr.queue.QueueStatistics;
import java.util.List;

/** Puts queue depth events on SYSTEM.ADMIN.PERFM.EVENT, outside any unit of work, while PERFMEV is enabled. */
final class PerformanceEvents {

    private static final String QUEUE = "SYSTEM.ADMIN.PERFM.EVENT";
    private static final int MQCFT_EVENT = 7;
    private static final int MQCMD_PERFM_EVENT = 45;
    private static final int MQCC_WARNING = 1;
    private static final int MQAT_QMGR = 7;
    private static final int MQCA_Q_MGR_NAME = 2015;
    private static final int MQCA_BASE_OBJECT_NAME = 2002;
    private static final int MQIA_TIME_SINCE_RESET = 35;
    private static final int MQIA_HIGH_Q_DEPTH = 36;
    private static final int MQIA_MSG_ENQ_COUNT = 37;
    private static final int MQIA_MSG_DEQ_COUNT = 38;

    private final QueueManager queueManager;

    PerformanceEvents(QueueManager queueManager) {
        this.queueManager = queueManager;
    }

    void raise(LocalQueue queue, DepthEvent event) {
        if (queueManager.settings().number(Attribute.PERFMEV) == 0 || queue.name().equals(QUEUE)
                || !queueManager.catalog().claim(queue, event)) {
            return;
        }
        try {
            Resolving.Resolved target = new Resolving(queueManager.queueManagerName(), queueManager.catalog())
                    .destination(QUEUE, "");
            Placement place = new Placement(queueManager, target.queue(), target.remote());
            place.messages(descriptor(target.opened().attributes()), data(queue, event)).forEach(place::put);
        } catch (MqiException refused) {
            CoreMessage.EVENT_LOST.log(queue.name(), refused.reason());
        }
    }

    private byte[] data(LocalQueue queue, DepthEvent event) {
        QueueStatistics.Figures figures = queue.resetStatistics();
        List<PcfParameter> parameters = List.of(
                new PcfParameter.Text(MQCA_Q_MGR_NAME, "%-48s".formatted(queueManager.queueManagerName())),
                new PcfParameter.Text(MQCA_BASE_OBJECT_NAME, "%-48s".formatted(queue.name())),
                new PcfParameter.Number(MQIA_TIME_SINCE_RESET, figures.seconds()),
                new PcfParameter.Number(MQIA_HIGH_Q_DEPTH, figures.highDepth()),
                new PcfParameter.Number(MQIA_MSG_ENQ_COUNT, figures.enqueued()),
                new PcfParameter.Number(MQIA_MSG_DEQ_COUNT, figures.dequeued()));
        return new PcfMessage(new PcfHeader(MQCFT_EVENT, 1, MQCMD_PERFM_EVENT, 1, true, MQCC_WARNING, event.reason(),
                parameters.size()), parameters).write();
    }

    private MessageDescriptor descriptor(Attributes eventQueue) {
        PutTime now = PutTime.of(queueManager.clock().instant());
        String name = queueManager.queueManagerName();
        return MessageDescriptor.builder().format(Format.EVENT.text()).encoding(DataRepresentation.BIG_ENDIAN)
                .codedCharSetId(Getting.QUEUE_MANAGER_CCSID).priority(eventQueue.number(Attribute.DEFPRTY))
                .persistence(eventQueue.number(Attribute.DEFPSIST)).messageId(queueManager.newMessageId())
                .replyToQueueManager(name).putApplType(MQAT_QMGR)
                .putApplName(name.substring(0, Math.min(name.length(), 28))).putDate(now.date()).putTime(now.time())
                .build();
    }
}
