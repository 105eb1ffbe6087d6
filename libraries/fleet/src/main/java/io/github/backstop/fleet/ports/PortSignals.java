// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.Attribute;
import javax.management.AttributeList;

/**
 * A port as programs watch it.
 *
 * @param stops        how often it stopped, by whoever stopped it
 * @param dispositions how many messages its engine moved, by what became of them
 * @param failingSince when the message in its way failed first, as far as that is remembered; null: there is none
 * @param members      empty unless it reads a whole group
 */
public record PortSignals(PortView view, Map<String, Long> stops, Map<String, Long> dispositions, Instant failingSince,
        List<QueueSignal> queues, List<MemberView> members) {

    public PortSignals(PortView view, Map<String, Long> stops, Map<String, Long> dispositions, Instant failingSince,
            List<QueueSignal> queues) {
        this(view, stops, dispositions, failingSince, queues, List.of());
    }

    /** Returns a port of another server, of which this one knows no details. */
    public static PortSignals named(String name, String application, String destination) {
        return new PortSignals(new PortAttributes(new AttributeList(List.of(new Attribute("Name", name),
                new Attribute("Application", application), new Attribute("Destination", destination)))).view(),
                Map.of(), Map.of(), null, List.of());
    }

    public Optional<QueueSignal> input() {
        return queue("INPUT");
    }

    public Optional<QueueSignal> backout() {
        return queue("BACKOUT");
    }

    public Optional<QueueSignal> deadLetter() {
        return queue("DEAD_LETTER");
    }

    /** Empty if the port has no such queue or its depth is unknown. The members of a group are added up. */
    public Optional<QueueSignal> queue(String place) {
        return queues.stream().filter(queue -> queue.place().equals(place)).reduce(QueueSignal::plus);
    }

    public Optional<QueueSignal> queue(String place, MemberView member) {
        return queues.stream().filter(queue -> queue.place().equals(place)
                && queue.queueManagerId().equals(member.queueManagerId())).findFirst();
    }
}
