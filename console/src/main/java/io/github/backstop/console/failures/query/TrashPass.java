// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.console.failures.SearchHit.Whereabouts;
import io.github.backstop.console.failures.query.TrashContents.Keeper;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.port.failure.TrashName;
import io.github.backstop.port.management.ScannedMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Searches a trash queue. All ports may share one, and then only a message's job tells whose it is. */
final class TrashPass extends QueuePass {
    private final TrashContents trash;
    /** Other sessions than this pass's, because a look-up moves the cursor. */
    private final SessionGroup lookups;
    private final boolean ofOnePort;

    TrashPass(Search search, PortQueues reader, QueueSession session, String queue, TrashContents trash,
            SessionGroup lookups, boolean ofOnePort) {
        super(search, reader, session, queue);
        this.trash = trash;
        this.lookups = lookups;
        this.ofOnePort = ofOnePort;
    }

    @Override
    void examine(List<ScannedMessage> batch) {
        List<ScannedMessage> candidates = batch.stream().filter(one -> matches(one, false) || one.unsearched())
                .toList();
        if (candidates.isEmpty()) {
            return;
        }
        Map<String, Keeper> keepers = keepers(candidates);
        for (ScannedMessage message : candidates) {
            Optional<Keeper> keeper = Optional.ofNullable(keepers.get(message.name()));
            if (ofOnePort && !keeper.map(this::isOfReader).orElseGet(this::isNamedAfterReader)) {
                continue;
            }
            String port = keeper.map(Keeper::port).orElse("");
            Privacy privacy = Privacy.ofThisServer();
            boolean hidden = port.isEmpty() ? privacy.hidesAnyPort() : privacy.hides(port);
            if (matches(message, hidden)) {
                found(new SearchHit(message.name(), Whereabouts.IN_TRASH, reader.queueManager(), queue, port,
                        keeper.map(TrashPass::next).orElse("No job is known to keep it, so it may never be purged."),
                        keeper.map(Keeper::until), expiry(message), "", keeper.map(Keeper::job).orElse("")),
                        message, hidden);
            } else if (message.unsearched()) {
                leaveOut(message);
            }
        }
    }

    private Map<String, Keeper> keepers(List<ScannedMessage> messages) {
        try {
            return trash.keepers(lookups.of(reader.route()), queue,
                    messages.stream().map(ScannedMessage::name).toList());
        } catch (JournalUnavailableException down) {
            return Map.of();
        }
    }

    /** As on the backout queue, a message of no known port belongs to each port that backs out there. */
    private boolean isOfReader(Keeper keeper) {
        return keeper.port().isEmpty() ? reader.backsOutTo(keeper.from()) : keeper.port().equals(reader.port());
    }

    private boolean isNamedAfterReader() {
        return Stream.concat(Stream.of(reader.input()), reader.backout().stream())
                .anyMatch(own -> TrashName.of(own.name()).equals(queue));
    }

    private static String next(Keeper keeper) {
        return keeper.isEdit() ? "It is the original of an edited message, and will be purged."
                : "It will be purged, unless you undo the delete.";
    }
}
