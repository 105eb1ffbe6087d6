// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.privacy.ViewerLimit;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.ScannedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks for a text in each message's latest failure. The index has only its start, so the journal is asked. */
final class ExceptionSearch {
    private final Journal journal;
    private final String wanted;
    private final boolean limited;
    /** Whether the journal has a failure, for each id that was asked for. */
    private final Map<String, Boolean> failedIds = new HashMap<>();
    private Map<MessageKey, JournalEntry> causes = Map.of();
    private boolean incomplete;

    /** @param limited whether the user may see only classes and frames */
    ExceptionSearch(Journal journal, String text, boolean limited) {
        this.journal = journal;
        this.wanted = text.toLowerCase(Locale.ROOT);
        this.limited = limited;
    }

    boolean isLimited() {
        return limited;
    }

    /** Call it for each batch, before {@link #matches}. */
    void load(List<ScannedMessage> batch) {
        causes = Map.of();
        try {
            if (!incomplete) {
                causes = journal.causes(batch.stream().map(MessageKey::of).toList());
            }
        } catch (JournalUnavailableException down) {
            incomplete = true;
        }
    }

    boolean matches(ScannedMessage message, FailedMessage row) {
        return Stream.concat(Stream.of(row.cause().title(), row.cause().frame(), limited ? "" : row.detail()),
                stored(message)).anyMatch(this::isIn);
    }

    /** For a message that has no row. A dead letter may have failed under another id, which finds it too. */
    boolean matches(ScannedMessage message) {
        JournalEntry cause = causes.get(MessageKey.of(message));
        return cause != null && (IdSearch.matches(cause.messageId(), wanted) || stored(message).anyMatch(this::isIn));
    }

    /** Returns whether the journal knows failures under the message's id, but only those of another message. */
    boolean onlyTwinHasFailed(ScannedMessage message) {
        if (incomplete || causes.containsKey(MessageKey.of(message))) {
            return false;
        }
        try {
            return failedIds.computeIfAbsent(message.messageId(),
                    id -> !journal.causes(List.of(new MessageKey(id, ""))).isEmpty());
        } catch (JournalUnavailableException down) {
            incomplete = true;
            return false;
        }
    }

    /** For the exception that a port remembers, which the journal may lack. */
    boolean matchesChain(String exception) {
        return isIn(limited ? ViewerLimit.classesAndFrames(exception) : exception);
    }

    private Stream<String> stored(ScannedMessage message) {
        return Optional.ofNullable(causes.get(MessageKey.of(message)))
                .flatMap(JournalEntry::failure).stream()
                .flatMap(failure -> Stream.of(failure.bean(), failure.frame(),
                        limited ? ViewerLimit.classesAndFrames(failure.trace()) : failure.trace()));
    }

    /** Returns whether the adapter's match may stem from the exception's text, which a moved message can carry. */
    boolean wouldReveal(ScannedMessage message) {
        return limited && !wanted.isEmpty() && isIn(message.detail());
    }

    /** Returns what was left out, or an empty string. */
    String problem() {
        return incomplete ? "The journal is unavailable, so only the start of each exception was searched." : "";
    }

    private boolean isIn(String text) {
        return text.toLowerCase(Locale.ROOT).contains(wanted);
    }
}
