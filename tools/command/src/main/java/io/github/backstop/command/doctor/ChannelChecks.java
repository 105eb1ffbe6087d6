// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.port.check.ChannelLimits;
import io.github.backstop.port.check.ChannelNeed;
import io.github.backstop.port.check.ChannelUse;
import io.github.backstop.port.check.ChannelUse.Consumer;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.verdict.EngineChoice;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.check.ChannelInquiry;
import io.github.backstop.ra.requeue.QueueInquiry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Compares the channel's limits with the need of one port for each queue, whose bean has a container transaction. */
final class ChannelChecks {
    private static final RequeueRule NO_RULE = new RequeueRule(0, "");

    private ChannelChecks() {
    }

    static List<Finding> of(MQQueueManager manager, Map<String, String> connection, PortOptions ports,
            List<String> queues) {
        if (queues.isEmpty() || !ChannelInquiry.usesChannel(connection)) {
            return List.of();
        }
        PortSettings settings = Situation.of(ports.values()).settings();
        boolean asf = ports.values().getOrDefault(SituationProperties.NON_ASF_TIMEOUT.name(), "0").strip().equals("0");
        List<ChannelUse> uses = new ArrayList<>();
        for (String queue : queues) {
            RequeueRule rule = EngineChoice.dependsOnQueue(settings) ? rule(manager, queue) : NO_RULE;
            Consumer consumer = asf ? Consumer.expected(settings, true, rule) : Consumer.NON_ASF;
            uses.add(new ChannelUse("", "", ChannelUse.connections(settings, consumer),
                    ChannelInquiry.sharesSockets(connection)));
        }
        ChannelNeed need = new ChannelNeed(Collections.nCopies(ports.servers(), uses));
        ChannelLimits limits = ChannelInquiry.limits(manager, connection);
        String subject = ("channel " + limits.name()).strip();
        List<Finding> found = need.compare(subject, limits).stream().map(one ->
                new Finding(Finding.Status.WARNING, subject, one.text() + ". Fix: " + one.remedy(),
                        one.fix().commands()))
                .toList();
        return found.isEmpty() ? List.of(Finding.ok(subject, need.describe(limits) + ", within MAXINST("
                + limits.maxInst() + ") and MAXINSTC(" + limits.maxInstC() + ")")) : found;
    }

    private static RequeueRule rule(MQQueueManager manager, String queue) {
        try {
            return QueueInquiry.rule(manager, queue);
        } catch (MQException e) { // the checks of the queue report it
            return NO_RULE;
        }
    }
}
