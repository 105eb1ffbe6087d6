// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.common.ServerProperties;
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
    /** The reason of each port that is stopped for a refusal begins so. Saved states have it, so it must not change. */
    public static final String CANNOT_RECOVER = "the server cannot recover after a crash";
    private static final String NOTE = "io.github.backstop.refusedPrepare:";
    /** Each delivery asks several times. */
    private static final ThreadLocal<String> KEY = ThreadLocal.withInitial(() -> NOTE + Thread.currentThread().getId());

    /** A reason why the server could not recover a branch, as {@code check} reports it. */
    public interface Gap {
        String rule();

        String subject();

        String text();

        String remedy();
    }

    private RefusedPrepares() { }

    public static boolean areOff(ServerProperties settings) {
        return settings.isTrue(SETTING);
    }

    /** Notes the refusal for this thread's delivery, and returns the vote. The caller rolls the branch back. */
    public static XAException vote(List<? extends Gap> gaps) {
        // XA_RBROLLBACK is taken for a quiescing queue manager
        return refuse(explain("so a two-phase commit was rolled back", gaps), XAException.XA_RBOTHER);
    }

    /** Notes any refusal of the server's set-up for this thread's delivery, and returns it. */
    public static XAException refuse(String text, int errorCode) {
        System.setProperty(KEY.get(), text);
        XAException refusal = new XAException(text);
        refusal.errorCode = errorCode;
        return refusal;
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
    public static String explain(String consequence, List<? extends Gap> gaps) {
        return CANNOT_RECOVER + ", " + consequence + ": " + gaps.stream()
                .map(gap -> heading(gap) + gap.text() + ". Fix: " + gap.remedy() + "]").collect(Collectors.joining(" "))
                + ". A server whose data may be lost can have the system property " + SETTING + "=true instead";
    }

    /** Returns whether a text of {@link #explain} has this gap. */
    public static boolean names(String explanation, Gap gap) {
        return explanation.contains(heading(gap));
    }

    private static String heading(Gap gap) {
        return "[" + gap.rule() + ", " + gap.subject() + ": ";
    }
}
