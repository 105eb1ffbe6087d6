// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.member.QueueReport;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.QueueSignal;
import io.github.backstop.fleet.watch.Trouble.Kind;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.port.status.QueueFill;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@link Troubles} of the queues that this server polls. Ports that share a queue give the same key for it.
 *
 * @param ofMissing by port; an operator can empty the backout queue of a port that no server runs any more
 */
record QueueTroubles(FleetView view, List<PortSignals> own, Map<String, QueueReport> ofMissing, PortNames names) {

    Stream<Trouble> seen() {
        return Stream.concat(own.stream().flatMap(this::ofRunning),
                        view.missing().stream().map(FleetPort::name).flatMap(this::ofMissingPort))
                .map(trouble -> trouble.seenBy(Witnesses.named(trouble.port())));
    }

    /** An alert of 0.9.0 names no port, so any may have its queue. */
    Optional<Trouble> unwatched(Trouble.Key key, Alert alert) {
        Set<String> ports = alert.witnesses().names();
        boolean used = view.allPorts().stream().filter(port -> ports.isEmpty() || ports.contains(port.name()))
                .anyMatch(port -> !isKnownToLack(port, key.subject()));
        if (used) {
            return Optional.empty();
        }
        String user = ports.isEmpty() ? "" : " Port " + names.of(Collections.min(ports)) + " used it.";
        return Optional.of(Trouble.end(key, "Queue " + key.subject() + " is no longer watched, because its ports were "
                + "retired or use other queues." + user
                + " Check that no message is left on it, where it could expire."));
    }

    /** On another server, or at a member of a group that is down, a port can have other queues. */
    private boolean isKnownToLack(FleetPort port, String queue) {
        return port.expectedServers() == 1 && own.stream().filter(here -> here.view().name().equals(port.name()))
                .filter(here -> here.view().isStarted() && here.input().isPresent()
                        && here.view().unknownDepths().isEmpty() && here.members().isEmpty())
                .anyMatch(here -> here.queues().stream().map(QueueSignal::label).noneMatch(queue::equals));
    }

    private Stream<Trouble> ofRunning(PortSignals port) {
        return port.queues().stream().flatMap(queue -> queue.place().equals("INPUT") ? filling(port.view(), queue)
                : Stream.of(backedOut(port.view().name(), queue.label(), queue.depth(), queue.capped(),
                        queue.firstExpiry())));
    }

    private Stream<Trouble> ofMissingPort(String port) {
        return Stream.ofNullable(ofMissing.get(port)).flatMap(report -> report.queues().stream())
                .map(queue -> backedOut(port, QueueSignal.label(queue.queue(), queue.queueManager()), queue.count(),
                        false, Optional.empty()));
    }

    private static Stream<Trouble> filling(PortView port, QueueSignal queue) {
        QueueFill fill = queue.fill();
        if (!fill.isHigh() && !fill.isLow()) {
            return Stream.empty();
        }
        String news = fill.isHigh() ? Sentences.join(fill.text(), QueueFill.DANGER, QueueFill.REMEDY)
                : "has room again: it " + fill.text();
        String advice = fill.isHigh() ? " Persistent messages stay on it unless they expire."
                : " It may have been full meanwhile, so check whether messages were dead-lettered or senders were "
                        + "refused.";
        return Stream.of(new Trouble(new Trouble.Key(Kind.FILLING, queue.label()), fill.isHigh(), port.name(),
                "Input queue " + queue.label() + " " + news + ". Port " + port.name() + " reads it." + advice, "",
                queue.depth(), Optional.of(port.condition())));
    }

    private Trouble backedOut(String port, String name, long depth, boolean capped, Optional<Instant> expiry) {
        Trouble.Key key = new Trouble.Key(Kind.BACKED_OUT, name);
        if (depth == 0) {
            return new Trouble(key, false, port, "Queue " + name + " is empty: its failed messages were taken off it "
                    + "or have expired. Port " + names.of(port) + " uses it. Unless somebody has resent or deleted "
                    + "them, check whether they are lost.", "", 0);
        }
        String deadline = expiry.map(time -> " The earliest known expiry is at " + FailingMessages.MINUTE.format(time)
                + ", when MQ discards that message.").orElse("");
        String news = String.format(Locale.ENGLISH, "Queue %s holds %,d%s failed message%s.", name, depth,
                capped ? " or more" : "", depth == 1 ? "" : "s");
        BackedOutAdvice advice = new BackedOutAdvice(view, own, name);
        String text = news + advice.whose(names.of(port)) + deadline + advice.text();
        return new Trouble(key, depth > 0, port, text, "", depth);
    }
}
