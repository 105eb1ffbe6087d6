// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.watch.Alert.Mark;
import java.util.List;

/** How a trouble differs from what was last reported of it. */
enum Change {
    NONE, BEGAN, GREW, OTHER_ACTION, ENDED,
    /** It needs an action again that it has sent before, soon after its last notification. */
    EARLIER_ACTION,
    /** Its messages expire, which its last notification did not say. */
    EXPIRES,
    /** It is as it was, but a later notification about its port says something else. */
    RESTATED,
    /** A later rise counts from the present number. */
    SHRANK,
    /** Its record lacks a witness or an expiry, or has no action yet. */
    NOTED;

    // Steady poison must not hide an outage, and its ups and downs are no news.
    private static final int SEVERALFOLD = 4;
    private static final int FEWEST_FOR_GROWTH = 5;

    /** @param reported null if it is not reported */
    static Change of(Trouble trouble, Alert reported) {
        if (reported == null) {
            return trouble.present() ? BEGAN : NONE;
        } else if (!trouble.present()) {
            return ENDED;
        }
        Change count = ofCount(trouble, reported);
        Change action = ofAction(trouble, reported);
        if (count == GREW) {
            return GREW;
        } else if (action != NONE) {
            return action;
        } else if (trouble.expiring() && reported.isExpiryNews()) {
            return EXPIRES;
        } else if (trouble.restate() && mayRestate(reported)) {
            return RESTATED;
        }
        return reported.after(NOTED, trouble).equals(reported) ? count : NOTED;
    }

    /** Returns whether the webhook is told. */
    boolean isNews() {
        return this != NONE && this != SHRANK && this != NOTED;
    }

    boolean isRepetition() {
        return this == EXPIRES || this == RESTATED || this == EARLIER_ACTION;
    }

    boolean changesAction() {
        return this == OTHER_ACTION || this == EARLIER_ACTION;
    }

    /** Two troubles that take turns must not fill the chat. */
    private static boolean mayRestate(Alert reported) {
        return reported.has(Mark.SUPERSEDED) && (reported.mayRepeat() || !reported.has(Mark.REPETITION));
    }

    private static Change ofAction(Trouble trouble, Alert reported) {
        String action = trouble.action();
        List<String> sent = reported.actions();
        if (action.isEmpty() || sent.isEmpty() || sent.get(0).equals(action)) {
            return NONE;
        }
        if (reported.mayRepeat() || !sent.contains(action)) {
            return OTHER_ACTION;
        }
        // Only a port's alert stores the mark that keeps two actions from filling the chat.
        return trouble.key().isOfPort() && !reported.has(Mark.REPETITION) ? EARLIER_ACTION : NONE;
    }

    private static Change ofCount(Trouble trouble, Alert reported) {
        if (trouble.key().kind() == Trouble.Kind.FILLING) {
            return NONE;
        }
        long now = trouble.messages();
        long before = reported.messages();
        if (trouble.key().kind() == Trouble.Kind.FAILING) {
            return now >= Math.max(FEWEST_FOR_GROWTH, SEVERALFOLD * before) ? GREW : 2 * now <= before ? SHRANK : NONE;
        }
        return now > before && reported.mayRepeat() ? GREW : now < before ? SHRANK : NONE;
    }
}
