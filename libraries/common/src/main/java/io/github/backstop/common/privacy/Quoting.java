// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.NoSuchElementException;
import java.util.Objects;

/** An exception of Backstop's that may quote another one. */
public interface Quoting {
    /** Returns the message, with the other exception's text in a field of its own. */
    Sentence sentence();

    /** Returns what any exception says, also one of {@link #forJmx}. */
    static Sentence sentenceOf(Throwable thrown) {
        String message = Objects.toString(thrown.getMessage(), thrown.toString());
        if (thrown instanceof Quoting quoting) {
            return quoting.sentence();
        } else if (thrown.getCause() != null && thrown.getCause().getClass() == Throwable.class) {
            return Sentence.quoting(message, thrown.getCause().getMessage());
        }
        return isRefusal(thrown) ? Sentence.of(message) : Sentence.ofException(thrown);
    }

    /** Returns a refusal of classes that every JMX client has. Its message is whole, and its cause's is plain. */
    static IllegalStateException forJmx(Sentence why) {
        return new IllegalStateException(why.whole(), why.quote().isEmpty() ? null : new Throwable(why.plain()));
    }

    /** Backstop refuses with these, in its own words. */
    private static boolean isRefusal(Throwable thrown) {
        return thrown instanceof IllegalStateException || thrown instanceof IllegalArgumentException
                || thrown instanceof NoSuchElementException || thrown instanceof SecurityException
                || thrown instanceof UnsupportedOperationException;
    }
}
