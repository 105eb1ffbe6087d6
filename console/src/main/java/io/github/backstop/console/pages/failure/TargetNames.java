// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.KnownPort;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.status.SubscriptionQueues;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names a job's targets as the user knows them. The queue manager makes up the name of a subscription's queue. */
public final class TargetNames {

    private TargetNames() { }

    /** Returns the labels of those queues that belong to a known subscriber. */
    public static Map<String, String> of(Set<String> queues, Fleet fleet) {
        Map<String, String> labels = new HashMap<>();
        queues.stream().filter(SubscriptionQueues::isManaged)
                .forEach(queue -> label(queue, fleet).ifPresent(label -> labels.put(queue, label)));
        return labels;
    }

    private static Optional<String> label(String queue, Fleet fleet) {
        Ports ports = new Ports(fleet.mbeans());
        Stream<String> here = ports.signals().stream().map(port -> port.input()
                .filter(input -> input.queue().equals(queue)).map(any -> port.view().name())).flatMap(Optional::stream);
        Stream<String> remembered = fleet.recentView().allPorts().stream().flatMap(port -> port.known().stream())
                .filter(port -> port.queues().input().equals(queue)).map(KnownPort::name);
        return Stream.concat(here, remembered).findFirst()
                .map(port -> "Subscription " + ports.subscriptionName(port).map(name -> name + " ").orElse("")
                        + "of " + port);
    }
}
