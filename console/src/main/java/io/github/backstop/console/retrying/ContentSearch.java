// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.retrying;

import io.github.backstop.console.retrying.RetryingMessages.Found;
import io.github.backstop.console.retrying.RetryingMessages.Match;
import io.github.backstop.fleet.internal.jmx.PortRefusedException;
import io.github.backstop.fleet.internal.journal.JournalUnavailableException;
import io.github.backstop.fleet.internal.member.Fleet;
import io.github.backstop.fleet.internal.member.FleetPort;
import io.github.backstop.fleet.internal.ports.WaitingMessage;
import io.github.backstop.fleet.internal.queues.ContentFilter;
import io.github.backstop.fleet.internal.queues.PortDirectory;
import io.github.backstop.fleet.internal.queues.PortRoute;
import io.github.backstop.fleet.internal.queues.QueueSession;
import io.github.backstop.fleet.internal.queues.ScannedMessage;
import io.github.backstop.fleet.internal.queues.SessionGroup;
import io.github.backstop.port.internal.privacy.Privacy;
import io.github.backstop.port.internal.privacy.ViewerLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;

/** One search of the correlation ids, properties and bodies of retrying messages, which only their queues have. */
final class ContentSearch {

    static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private static final int MOST_PER_SERVER = 1000;
    private static final int BATCH = 50;

    private final RetryingMessages retrying;
    private final PortDirectory ports;
    private final ContentFilter filter;
    private final boolean limited;
    private final long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
    private final List<Match> matches = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();

    /** @param operator whether the user may search bodies */
    ContentSearch(Fleet fleet, String text, boolean operator) {
        retrying = new RetryingMessages(fleet);
        ports = new PortDirectory(fleet.mbeans(), fleet);
        filter = new ContentFilter("", "", text, operator);
        limited = ViewerLimit.appliesTo(operator);
    }

    Found run(List<FleetPort> searched) {
        try (SessionGroup sessions = new SessionGroup(ports, 0)) {
            // A match would confirm a guess at a hidden body.
            searched.stream().filter(port -> !Privacy.ofThisServer().hides(port.name()))
                    .forEach(port -> search(port, sessions));
        }
        return new Found(matches, gaps, false);
    }

    private void search(FleetPort port, SessionGroup sessions) {
        Map<String, WaitingMessage> unread = new LinkedHashMap<>();
        gaps.addAll(retrying.onEach(port.name(), (server, its) -> its.listWaiting(port.name(), MOST_PER_SERVER)
                .forEach(message -> unread.putIfAbsent(message.messageId(), message))));
        try {
            for (PortRoute route : ports.routes(port.name())) {
                if (!route.input().isEmpty()) {
                    read(port, sessions.of(route), route.input(), unread);
                }
            }
        } catch (PortRefusedException | NoSuchElementException | JournalUnavailableException refused) {
            gaps.add("The queue of " + port.name() + " cannot be searched: " + refused.getMessage() + ".");
            return;
        }
        long missed = unread.size() + Math.max(0, port.figures().retrying() - MOST_PER_SERVER);
        if (missed > 0) {
            gaps.add("Only the id and the exception were searched for " + missed
                    + (missed == 1 ? " message of " : " messages of ") + port.name()
                    + ". A message cannot be read during its delivery, or beyond the search's limits.");
        }
    }

    private void read(FleetPort port, QueueSession session, String queue, Map<String, WaitingMessage> unread) {
        Map<String, WaitingMessage> wanted = Map.copyOf(unread);
        List<String> ids = List.copyOf(unread.keySet());
        for (int from = 0; from < ids.size() && System.nanoTime() - deadline < 0; from += BATCH) {
            List<String> batch = ids.subList(from, Math.min(ids.size(), from + BATCH));
            for (ScannedMessage message : session.scanInput(queue, batch, filter)) {
                // Behind a wrapped adapter, a resent copy reports its original's id, and has its own as its name.
                String id = wanted.containsKey(message.name()) ? message.name() : message.messageId();
                if (!message.unsearched()) {
                    unread.remove(id);
                }
                if (message.matches() && !wouldReveal(message)) {
                    matches.add(new Match(port, wanted.get(id)));
                }
            }
        }
    }

    /** A resent message can carry the text of its earlier exception as a property. */
    private boolean wouldReveal(ScannedMessage message) {
        return limited && message.detail().toLowerCase(Locale.ROOT).contains(filter.text().toLowerCase(Locale.ROOT));
    }
}
