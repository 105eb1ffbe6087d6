// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.StatusDetails;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says whose failed messages a queue takes, why a backout queue may have passed them on, and what to do.
 *
 * @param own   this server's ports
 * @param label of a backout or dead-letter queue
 */
record BackedOutAdvice(FleetView view, List<PortSignals> own, String label) {

    /** All ports of a queue manager share its dead-letter queue. */
    private static final int MOST_NAMED = 3;

    /**
     * Returns a sentence after a space.
     *
     * @param witness a port that uses the queue, which this server may not run
     */
    String whose(String witness) {
        if (ports("BACKOUT").findAny().isPresent()) {
            return " It is the backout queue of " + names("BACKOUT") + ".";
        }
        if (ports("DEAD_LETTER").findAny().isPresent()) {
            return " It is the dead-letter queue of " + names("DEAD_LETTER") + ", and other programs can use it too.";
        }
        return " It is the backout queue of port " + witness + ".";
    }

    /** Returns sentences, each after a space. */
    String text() {
        return " Persistent messages stay there, unprocessed, unless they expire."
                + ports("DEAD_LETTER").flatMap(port -> refusal(port).or(() -> fullQueue(port)).stream())
                        .limit(MOST_NAMED).collect(Collectors.joining())
                + " Find the causes under Failed messages in the Backstop console, and fix them before you resend.";
    }

    private String names(String place) {
        List<PortView> sources = ports(place).map(PortSignals::view).toList();
        return sources.stream().limit(MOST_NAMED).map(BackedOutAdvice::name)
                .collect(Collectors.joining(", ", "", sources.size() > MOST_NAMED ? " and others" : ""));
    }

    private Stream<PortSignals> ports(String place) {
        return own.stream().filter(port -> port.queues().stream()
                .anyMatch(queue -> queue.place().equals(place) && queue.label().equals(label)));
    }

    /** Another server may have made the move. */
    private Optional<String> refusal(PortSignals port) {
        Stream<StatusDetails> everywhere = view.ports().stream().filter(one -> one.name().equals(port.view().name()))
                .flatMap(one -> one.conditions().stream()).map(share -> share.condition().details());
        return Stream.concat(Stream.of(port.view().details()), everywhere).map(StatusDetails::refusedMove)
                .filter(Fault::isKnown).findFirst()
                .map(refused -> " At a move from " + name(port.view()) + ", " + refused.text() + ".");
    }

    /** IBM's client reports no refusal of its own moves. */
    private static Optional<String> fullQueue(PortSignals port) {
        return port.backout().filter(queue -> queue.capacity() >= 0 && queue.depth() >= queue.capacity())
                .map(queue -> " Backout queue " + queue.queue() + " of " + name(port.view())
                        + " is full. Raise its MAXDEPTH, or resend its messages.");
    }

    private static String name(PortView port) {
        return port.destination() + " (port " + port.name() + ")";
    }
}
