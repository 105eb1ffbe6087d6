// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.port.status.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Something that the webhook reports, or its end.
 *
 * @param text      a sentence without any exception's text
 * @param reason    the class, the codes and the frame of an exception, or the ids of log lines
 * @param messages  on the queue if that is the subject, or that keep failing for {@link Kind#FAILING}
 * @param condition of the port, unless it has been retired or the subject is a queue of failed messages
 * @param action    the code of its advice; empty if that never changes
 * @param mustLast  before it is reported, if that is longer than afterSeconds
 * @param expiring  whether its text says that messages expire
 * @param restate   whether it should replace the last notification about its port, which no longer holds
 */
record Trouble(Key key, boolean present, String port, String text, String reason, long messages,
        Optional<Condition> condition, String action, Witnesses witnesses, Duration mustLast, boolean expiring,
        boolean restate) {
    /** The webhook's field {@code event}, in lower case. */
    enum Kind {
        STOPPED, PAUSED, STALLED, FAILING, MISSING, BACKED_OUT, FILLING, RECOVERY_WAITING, ORPHANED_BRANCHES,
        SERVER_GONE, PARTIAL_COMMIT, TEST;

        String event() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param subject a port, a server, a queue with its queue manager, or a resource of recovery with its server */
    record Key(Kind kind, String subject) {
        private static final List<Kind> OF_A_PORT =
                List.of(Kind.MISSING, Kind.STOPPED, Kind.PAUSED, Kind.STALLED, Kind.FAILING);

        static Set<String> portsOf(Set<Key> keys) {
            return keys.stream().filter(Key::isOfPort).map(Key::subject).collect(Collectors.toSet());
        }

        boolean isOfPort() {
            return OF_A_PORT.contains(kind);
        }

        /** Returns the keys of the port's other troubles; none if the subject is no port. */
        List<Key> othersOfPort() {
            if (!isOfPort()) {
                return List.of();
            }
            return OF_A_PORT.stream().filter(other -> other != kind).map(other -> new Key(other, subject)).toList();
        }
    }

    Trouble(Key key, boolean present, String port, String text, String reason, long messages,
            Optional<Condition> condition) {
        this(key, present, port, text, reason, messages, condition, "", Witnesses.NONE, Duration.ZERO, false, false);
    }

    Trouble(Key key, boolean present, String port, String text, String reason, long messages) {
        this(key, present, port, text, reason, messages, Optional.empty());
    }

    /** For a subject that has no port. */
    static Trouble end(Key key, String text) {
        return new Trouble(key, false, "", text, "", 0);
    }

    Trouble advising(String code) {
        return new Trouble(key, present, port, text, reason, messages, condition, code, witnesses, mustLast, expiring,
                restate);
    }

    Trouble seenBy(Witnesses more) {
        return new Trouble(key, present, port, text, reason, messages, condition, action, witnesses.and(more),
                mustLast, expiring, restate);
    }

    Trouble after(Duration time) {
        return new Trouble(key, present, port, text, reason, messages, condition, action, witnesses, time, expiring,
                restate);
    }

    Trouble diagnosed(Diagnosis diagnosis) {
        return new Trouble(key, present, port, text, reason, messages, condition, diagnosis.code(), witnesses, mustLast,
                diagnosis.warnsOfExpiry(), restate);
    }

    Trouble adding(String sentence) {
        return new Trouble(key, present, port, text + " " + sentence, reason, messages, condition, action, witnesses,
                mustLast, expiring, restate);
    }

    Trouble restated() {
        return new Trouble(key, present, port, text, reason, messages, condition, action, witnesses, mustLast, expiring,
                true);
    }
}
