// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What has been reported of a trouble. A row from before 0.10.0 has neither actions nor witnesses.
 *
 * @param mayRepeat whether its last report is older than {@link #REPEATED}
 * @param actions   the codes of all that were sent, the latest first
 */
record Alert(long messages, boolean mayRepeat, List<String> actions, Witnesses witnesses, Set<Mark> marks) {
    /** A queue that keeps filling, or an action that keeps returning, is reported no more often than this. */
    static final Duration REPEATED = Duration.ofMinutes(15);
    static final Alert NONE = new Alert(0, false, List.of(), Witnesses.NONE, Set.of());

    /** What is known of the last notification of a port's alert. The names are stored. */
    enum Mark {
        /** Another notification about the port has followed it. */
        SUPERSEDED,
        /** It repeated an earlier one, and only repetitions have followed it. */
        REPETITION,
        /** It said that messages expire, or an earlier release sent it and they do. */
        EXPIRY,
        /** An earlier notification of this alert said so. */
        EARLIER_EXPIRY,
        /** No notification of this alert said so. An alert of an earlier release lacks this. */
        NO_EXPIRY
    }

    /** Returns the record after a change other than its end. */
    Alert after(Change change, Trouble trouble) {
        long count = change == Change.NOTED ? messages : trouble.messages();
        Witnesses all = witnesses.and(trouble.witnesses());
        if (change.isNews()) {
            return new Alert(count, false, withLatest(trouble.action()), all, marksAfter(change, trouble));
        }
        if (actions.isEmpty()) {
            // An earlier release has reported it, presumably with this action.
            return new Alert(count, mayRepeat, withLatest(trouble.action()), all, marksNoting(trouble));
        }
        return new Alert(count, mayRepeat, actions, all, marksNoting(trouble));
    }

    /** Returns the record after this change of another of the port's alerts was sent. */
    Alert supersededBy(Change other) {
        Set<Mark> next = EnumSet.of(Mark.SUPERSEDED);
        next.addAll(marks);
        if (!other.isRepetition()) {
            next.remove(Mark.REPETITION);
        }
        return new Alert(messages, mayRepeat, actions, witnesses, next);
    }

    boolean has(Mark mark) {
        return marks.contains(mark);
    }

    boolean hasWarnedOfExpiry() {
        return has(Mark.EXPIRY) || has(Mark.EARLIER_EXPIRY);
    }

    /** An upgrade must not send the open alerts again, so this is false for those of an earlier release. */
    boolean isExpiryNews() {
        return has(Mark.NO_EXPIRY) || has(Mark.EARLIER_EXPIRY);
    }

    /** An expiry that is not sent is kept for the alert's end. */
    private Set<Mark> marksNoting(Trouble trouble) {
        if (!trouble.expiring() || isExpiryNews()) {
            return marks;
        }
        Set<Mark> next = EnumSet.of(Mark.EXPIRY);
        next.addAll(marks);
        return next;
    }

    private Set<Mark> marksAfter(Change news, Trouble trouble) {
        Set<Mark> next = EnumSet.noneOf(Mark.class);
        if (news.isRepetition()) {
            next.add(Mark.REPETITION);
        }
        if (trouble.expiring()) {
            next.add(Mark.EXPIRY);
        } else if (hasWarnedOfExpiry()) {
            next.add(Mark.EARLIER_EXPIRY);
        } else if (trouble.key().isOfPort()) {
            next.add(Mark.NO_EXPIRY);
        }
        return next;
    }

    private List<String> withLatest(String action) {
        return Stream.concat(Stream.of(action), actions.stream()).filter(code -> !code.isEmpty()).distinct().toList();
    }

    Alert aged() {
        return new Alert(messages, true, actions, witnesses, marks);
    }
}
