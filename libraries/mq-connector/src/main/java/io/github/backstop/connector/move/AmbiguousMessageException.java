// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import java.util.List;
import java.util.stream.Collectors;

/** Several messages answer to a name. The text lists them, each with a name of its own. Nothing was changed. */
public final class AmbiguousMessageException extends IllegalStateException {
    static final int MOST_LISTED = 20;
    private static final long serialVersionUID = 1L;

    AmbiguousMessageException(String queue, List<String> candidates) {
        super("the id is ambiguous: " + (candidates.size() > MOST_LISTED ? "more than " : "")
                + Math.min(candidates.size(), MOST_LISTED) + " messages on queue " + queue
                + " have it; use one of these ids instead: "
                + candidates.stream().limit(MOST_LISTED).collect(Collectors.joining(", ")));
    }
}
