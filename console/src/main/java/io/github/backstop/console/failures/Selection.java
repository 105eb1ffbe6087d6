// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The messages to act on. */
public sealed interface Selection {

    /** Returns the {@link Preview#code()} that the messages must have; empty if the operator has confirmed none. */
    String confirmation();
    /** Each id is a {@link FailedMessage#id()}, or a JMSMessageID that only one failed message has. */
    record Ids(List<String> ids, String confirmation) implements Selection {
        public Ids {
            ids = List.copyOf(ids);
            if (ids.isEmpty() || ids.stream().anyMatch(String::isBlank)) {
                throw new IllegalArgumentException("Select at least one message. An id must not be empty.");
            }
        }

        public Ids(List<String> ids) {
            this(ids, "");
        }
    }

    /**
     * A group, or the result of any other query.
     *
     * @param asOf a {@link Preview#asOf()}, to leave out what arrived after the operator saw the plan
     */
    record Matching(MessageQuery query, Optional<Instant> asOf, String confirmation) implements Selection {

        public Matching(MessageQuery query, Optional<Instant> asOf) {
            this(query, asOf, "");
        }
    }
}
