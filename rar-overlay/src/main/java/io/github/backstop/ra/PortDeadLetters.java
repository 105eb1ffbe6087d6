// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.dlq.management.Audit;
import io.github.backstop.dlq.management.DeadLetterRegistration;
import io.github.backstop.dlq.management.ManagedDeadLetters;
import io.github.backstop.dlq.management.RulesSchedule;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.group.GroupPort;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.MessageOperations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A port's view of its queue manager's dead-letter queue. It stands apart, since IBM's client may be absent where
 * another adapter is wrapped.
 */
final class PortDeadLetters {

    private PortDeadLetters() {
    }

    /** Until the port closes. */
    static void register(ListenerPort port, ConnectionSettings connection, SourceQueue origin,
                         Optional<GroupPort> group) {
        MqConnections connections = new MqConnections(connection);
        ManagedDeadLetters letters = new ManagedDeadLetters(port.identity().name(), () -> origin.connect(connections),
                task -> OwnThreads.start("dead-letters", port.identity().name(), task),
                () -> schedule(port.snapshot().settings()), new PortAudit(port.messages()));
        group.ifPresent(members -> letters.applyRulesOn(members::answeringMembers));
        port.onClose(DeadLetterRegistration.register(port.identity().name(), letters)::close);
    }

    private record PortAudit(MessageOperations messages) implements Audit {
        @Override
        public void record(String operator, String text, List<String> messageIds) {
            messages.audit(operator, text, messageIds);
        }

        @Override
        public void recordMove(String operator, String text, List<String> messageIds, Instant began) {
            messages.auditMove(operator, text, messageIds, began);
        }

        @Override
        public void note(String operator, String text, List<String> messageIds) {
            messages.note(operator, text, messageIds);
        }
    }

    private static RulesSchedule schedule(PortSettings settings) {
        return new RulesSchedule(settings.deadLetterRules(), settings.deadLetterInterval());
    }
}
