// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import io.github.backstop.common.privacy.Privacy;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Stands in for an exception in a log, because loggers print the messages in a stack trace as they are. */
final class EscapedFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private EscapedFailure(Throwable original, Privacy privacy, Set<Throwable> seen) {
        super(shown(original, privacy));
        seen.add(original);
        setStackTrace(original.getStackTrace());
        if (original.getCause() != null && !seen.contains(original.getCause())) {
            initCause(new EscapedFailure(original.getCause(), privacy, seen));
        }
        for (Throwable suppressed : original.getSuppressed()) {
            if (!seen.contains(suppressed)) {
                addSuppressed(new EscapedFailure(suppressed, privacy, seen));
            }
        }
    }

    static Throwable of(Throwable failure, Privacy privacy) {
        if (failure == null) {
            return null;
        }
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Throwable copy = new EscapedFailure(failure, privacy, seen);
        return seen.stream().allMatch(each -> shown(each, privacy).equals(each.toString())) ? failure : copy;
    }

    private static String shown(Throwable failure, Privacy privacy) {
        return SafeText.line(privacy.describe(failure));
    }
}
