// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.check;

import io.github.backstop.port.internal.environment.ServerProperties;
import io.github.backstop.port.internal.status.StopWording;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;

/**
 * How the adapter and the data sources refuse to prepare a branch that the server cannot recover, and how the delivery
 * on that thread learns of it, although its bean may catch the exception. They share no class, so the note is a system
 * property.
 */
public final class RefusedPrepares {
    public static final String SETTING = "backstop.recovery.acceptLoss";
    private static final String NOTE = "io.github.backstop.refusedPrepare:";
    /** Each delivery asks several times. */
    private static final ThreadLocal<String> KEY = ThreadLocal.withInitial(() -> NOTE + Thread.currentThread().getId());

    private RefusedPrepares() { }

    public static boolean areOff(ServerProperties settings) {
        return settings.isTrue(SETTING);
    }

    /** Reports the setting, unless it is absent or false. */
    public static Optional<Finding> finding(ServerProperties settings) {
        String value = settings.get(SETTING).orElse("false");
        if (value.equalsIgnoreCase("false")) {
            return Optional.empty();
        }
        String effect = areOff(settings) ? " lets Backstop prepare branches that the server cannot recover, so a crash "
                + "can lose or repeat work" : " is neither true nor false, and counts as false";
        return Optional.of(Rule.RECOVERY_GUARD_OFF.of(ServerFindings.SERVER, SETTING + "=" + value + effect,
                "remove that system property or its variable, and restart the server"));
    }

    /** Notes the refusal for this thread's delivery, and returns the vote. The caller rolls the branch back. */
    public static XAException vote(List<Finding> gaps) {
        String text = explain("so a two-phase commit was rolled back", gaps);
        System.setProperty(KEY.get(), text);
        XAException vote = new XAException(text);
        vote.errorCode = XAException.XA_RBOTHER; // XA_RBROLLBACK is taken for a quiescing queue manager
        return vote;
    }

    /** Returns the text of the last vote on this thread since {@link #clear}. */
    public static Optional<String> onThisThread() {
        return Optional.ofNullable(System.getProperty(KEY.get()));
    }

    public static void clear() {
        if (onThisThread().isPresent()) { // a read takes no lock
            System.clearProperty(KEY.get());
        }
    }

    /** The brackets show where a command ends. */
    public static String explain(String consequence, List<Finding> gaps) {
        return StopWording.CANNOT_RECOVER + ", " + consequence + ": " + gaps.stream()
                .map(gap -> heading(gap) + gap.text() + "; fix: " + gap.remedy() + "]").collect(Collectors.joining(" "))
                + "; a server whose data may be lost can have the system property " + SETTING + "=true instead";
    }

    /** Returns whether a text of {@link #explain} has this gap. */
    public static boolean names(String explanation, Finding gap) {
        return explanation.contains(heading(gap));
    }

    private static String heading(Finding gap) {
        return "[" + gap.rule() + ", " + gap.subject() + ": ";
    }
}
