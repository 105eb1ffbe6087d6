// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.journal.Failure;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.ports.PortCall;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.status.SubscriptionQueues;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.management.MBeanServer;

/** Resends one message through its port. Only the console has the journal, so it tells the port what that knows. */
public record PortResend(MBeanServer server, Journal journal) {
    private static final String TYPE = "ListenerPort";
    private static final String TEXT = String.class.getName();

    /** Returns what was done, as a sentence. */
    public String resend(String port, String place, String messageId, String operator) {
        return failedOn(port, place, messageId)
                .map(queue -> invoke(port, "resendMessage", place, messageId, queue, operator))
                .orElseGet(() -> invoke(port, "handleMessage", "resend", place, messageId, operator));
    }

    private Optional<String> failedOn(String port, String place, String messageId) {
        try {
            String fingerprint = invoke(port, "fingerprintOf", messageId);
            if (fingerprint.isEmpty()) {
                return Optional.empty(); // the failure could be that of another message with this id
            }
            ListenerPortMXBean.Content read = new PortDirectory(server).port(port).readMessage(place, messageId, 0);
            MessageKey key = new MessageKey(messageId.split("-", 2)[0], fingerprint)
                    .ofCopy(read == null ? "" : "ID:" + read.headers().getOrDefault("MQMD.CorrelId", ""));
            return Optional.ofNullable(journal.spans(List.of(key)).get(key)).map(spans -> spans.stream()
                    .map(span -> queueOf(span.latest())).distinct().collect(Collectors.joining("\n")));
        } catch (PortRefusedException | JournalUnavailableException unknown) {
            return Optional.empty(); // the port refuses, or no journal: the message's headers decide
        }
    }

    /** An entry may have only the subscriber's topic, which does not tell it from the topic's other subscribers. */
    private String queueOf(JournalEntry entry) {
        String recorded = entry.failure().map(Failure::source).orElse("");
        try {
            PortRoute route = new PortDirectory(server).route(entry.port());
            return route.topic().isEmpty() || SubscriptionQueues.isManaged(recorded) ? recorded
                    : route.input().isEmpty() ? "topic://" + route.topic() : route.input();
        } catch (PortRefusedException notDeployed) {
            return recorded;
        }
    }

    private String invoke(String port, String operation, String... arguments) {
        return (String) PortCall.on(TYPE, port, name -> server.invoke(name, operation, arguments,
                Collections.nCopies(arguments.length, TEXT).toArray(String[]::new)));
    }
}
