// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.port.verdict.Blame;
import java.util.function.Function;

/**
 * Takes the place of what the container threw, when a resource knows better why the transaction failed. Its cause is
 * what the container threw, or null. It is passed to the port and never thrown.
 */
public final class UnthrownFailure extends Exception {
    private final transient DataSources.Note note;

    public UnthrownFailure(DataSources.Note note, Throwable thrown) {
        super(null, thrown, false, false);
        this.note = note;
    }

    Throwable noted() {
        return note.failure();
    }

    /**
     * Only a refusal is judged by its exception. That of a lost connection would look like an outage, and a failure
     * to connect must not match {@code poisonExceptions}.
     *
     * @param classifier judges an exception, or null, by the port's settings
     */
    public static Blame blame(Throwable failure, Function<Throwable, Blame> classifier) {
        if (!(failure instanceof UnthrownFailure unthrown)) {
            return classifier.apply(failure);
        }
        Blame ofThrown = classifier.apply(unthrown.getCause());
        return ofThrown != Blame.UNKNOWN ? ofThrown : switch (unthrown.note.fault()) {
            case REFUSED -> classifier.apply(unthrown.note.failure());
            case UNREACHABLE -> Blame.ENVIRONMENT;
            case CONNECTION_LOST -> Blame.UNKNOWN;
        };
    }
}
