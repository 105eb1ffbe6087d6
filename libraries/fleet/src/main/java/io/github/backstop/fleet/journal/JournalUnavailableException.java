// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;
import java.io.IOException;
import java.util.Objects;
import java.util.stream.Stream;

/** The journal's database cannot be opened or did not carry out a request. The message is the plain form. */
public final class JournalUnavailableException extends RuntimeException implements Quoting {

    private static final long serialVersionUID = 1L;
    private static final int MAX_CAUSES = 20;
    private static final String START = "The journal is unavailable: ";

    private final transient Sentence sentence;

    JournalUnavailableException(String reason) {
        this(Sentence.of(reason));
    }

    JournalUnavailableException(Throwable cause) {
        this(cause instanceof Quoting own ? own.sentence() : Sentence.ofException(reason(cause), cause));
        initCause(cause);
    }

    private JournalUnavailableException(Sentence reason) {
        super(START + reason.plain());
        sentence = reason.between(START, "");
    }

    @Override
    public Sentence sentence() {
        return sentence;
    }

    private static String reason(Throwable failure) {
        // Further lines repeat the statement and its values.
        String first = Objects.toString(failure.getMessage(), failure.toString()).lines().findFirst().orElse("")
                .replaceAll("(\\w+\\.)+(MVStore|Execution)Exception: |; SQL statement:$", "");
        // H2 buries "No space left on device" under several wrappers.
        return causes(failure).filter(IOException.class::isInstance).map(Throwable::getMessage).filter(Objects::nonNull)
                .filter(message -> !first.contains(message)).findFirst().map(message -> message + ": " + first)
                .orElse(first);
    }

    static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
