// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.PutBacksDenied;
import io.github.backstop.port.rules.QueueThreshold;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.mq.MqFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks that a port can give messages a fresh backout count, where it must. For its start and for doctor. */
public record PutBackCheck(SourceQueue source, PortSettings settings, MQQueueManager manager) {

    private static final int OUTPUT = CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;

    /**
     * Where put-backs go, and where messages can be fetched back from.
     *
     * @param target        the input queue, or the queue behind an alias that takes no puts
     * @param backoutQueues those of the port and of the queue, as far as they can be read
     */
    public record Route(String target, List<String> backoutQueues) { }

    /**
     * @param learner    is told each fact, and throws if an outage could take good messages to the backout queue
     * @param unreadable is told why messages cannot be fetched back from a backout queue
     */
    public Route run(RequeueRule queue, Consumer<Fact> learner, Consumer<String> unreadable) throws MQException {
        QueueThreshold threshold = source.threshold(queue);
        learner.accept(threshold);
        List<String> backoutQueues = Stream.of(queue, RequeueRule.of(settings, queue))
                .filter(rule -> rule.threshold() > 0).map(RequeueRule::backoutQueue).distinct().toList();
        return new Route(threshold.needsPutBacks(settings) ? target(learner) : source.name(),
                readable(backoutQueues, unreadable));
    }

    /** An alias with PUT(DISABLED) is a usual way to secure a queue, and not a passing state. */
    String target(Consumer<Fact> learner) throws MQException {
        String base = QueueInquiry.baseName(manager, source.name());
        String target = !base.equals(source.name()) && QueueInquiry.isPutInhibited(manager, source.name()) ? base
                : source.name();
        try {
            manager.accessQueue(target, OUTPUT).close();
        } catch (MQException e) {
            if (e.getReason() != CMQC.MQRC_NOT_AUTHORIZED) {
                throw e;
            }
            learner.accept(new PutBacksDenied(Feature.OUTAGE_DETECTION.describe(Resource.INPUT, target)
                    + ", to put messages at the end of their queue"
                    + (target.equals(source.name()) ? ". Run backstop doctor, which prints the command"
                            : ", as alias " + source.name() + " has PUT(DISABLED)")));
        }
        return target;
    }

    private List<String> readable(List<String> queues, Consumer<String> unreadable) throws MQException {
        List<String> readable = new ArrayList<>();
        for (String queue : queues) {
            String problem = queue.isEmpty() ? "there is none" : whyNotReadable(queue);
            if (problem.isEmpty()) {
                readable.add(queue);
            } else {
                unreadable.accept(problem);
            }
        }
        return readable;
    }

    private String whyNotReadable(String queue) throws MQException {
        try {
            QueueCursor.open(manager, queue, QueueCursor.INPUT).close();
            return "";
        } catch (MQException e) {
            if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                throw e;
            }
            return queue + " answered " + MqFailure.of(e).text();
        }
    }
}
