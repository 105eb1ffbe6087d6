// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.QueueRange;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.Described;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Keeps work on a queue by its name away from the messages that another journal's jobs have put on a trash queue. This
 * console knows neither their ports' roles nor their privacy rules, and their undo needs them where they are.
 */
record ForeignTrash(JobContext context) {

    void refuseIn(QueueRange range) {
        if (!TrashQueues.mayBeNamed(range.queue())) {
            return;
        }
        long foreign = countIn(range);
        if (foreign > 0) {
            throw new PortRefusedException("This would reach " + Counted.messages(foreign) + " on the trash queue "
                    + range.queue() + " that no job of this console keeps there. Name one of its own messages by id, "
                    + "or use the other console. If their journal is lost, use backstop dlq.");
        }
    }

    private long countIn(QueueRange range) {
        context.ports().requirePort(range.port());
        PortRoute route = context.ports().route(range.port());
        if (route.wrapped()) {
            return 0;
        }
        try (QueueSession session = context.ports().open(route, 0)) {
            if (!range.messageId().isEmpty()) {
                return countAmong(session.trash().descriptors(range.queue(),
                        NamedMessages.withId(session, range.queue(), range.messageId())));
            }
            long foreign = 0;
            int left = NamedMessages.count(session, range);
            for (Iterator<List<Described>> pass = session.trash().pass(range.queue()).iterator();
                    left > 0 && pass.hasNext();) {
                List<Described> next = pass.next();
                foreign += countAmong(next.subList(0, Math.min(left, next.size())));
                left -= next.size();
            }
            return foreign;
        }
    }

    /** Reads the journal after the queue, so that a job which is running has stored each mark that was found. */
    private int countAmong(List<Described> messages) {
        List<Described> foreign = new ArrayList<>(messages.stream().filter(TrashMark::isOn).toList());
        return foreign.isEmpty() ? 0 : context.journal().database().transaction(connection -> {
            for (Map.Entry<String, Integer> job : JobItems.jobsWithMarks(connection)) {
                foreign.removeAll(JobItems.ofMarks(connection, job.getKey(), job.getValue(), foreign).keySet());
            }
            return foreign.size();
        });
    }
}
