// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.QueueRange;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.Described;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps work on a queue by its name away from the messages that another journal's jobs have put on a trash queue. This
 * console knows neither their ports' roles nor their privacy rules, and their undo needs them where they are.
 */
record ForeignTrash(JobContext context) {

    private record Mark(String messageId, int feedback) {
    }

    void refuseIn(QueueRange range) {
        if (!TrashQueues.mayBeNamed(range.queue())) {
            return;
        }
        List<Described> marked = marked(range);
        if (marked.isEmpty()) {
            return;
        }
        // Read after the queue, so that a job which is running has stored each mark that was found.
        Set<Mark> own = ownMarks();
        long foreign = marked.stream().map(message ->
                new Mark(Trash.messageId(message.name()), message.descriptor().feedback()))
                .filter(mark -> !own.contains(mark)).count();
        if (foreign > 0) {
            throw new PortRefusedException("This would reach " + Counted.messages(foreign) + " on the trash queue "
                    + range.queue() + " that no job of this console keeps there. Name one of its own messages by id, "
                    + "or use the other console. If their journal is lost, use backstop dlq.");
        }
    }

    private List<Described> marked(QueueRange range) {
        context.ports().requirePort(range.port());
        PortRoute route = context.ports().route(range.port());
        if (route.wrapped()) {
            return List.of();
        }
        try (QueueSession session = context.ports().open(route, 0)) {
            List<String> names = NamedMessages.namesIn(session, range);
            return session.trash().descriptors(range.queue(), names).stream().filter(TrashMark::isOn).toList();
        }
    }

    private Set<Mark> ownMarks() {
        Set<Mark> marks = new HashSet<>();
        context.journal().database().transaction(connection -> {
            for (String job : JobItems.jobsWithMarks(connection)) {
                JobItems.marked(connection, job).forEach(item ->
                        marks.add(new Mark(Trash.messageId(item.name()), TrashMark.of(job, item).feedback())));
            }
            return marks;
        });
        return marks;
    }
}
