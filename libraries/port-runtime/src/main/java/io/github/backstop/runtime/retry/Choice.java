// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects the message for one step of a {@link Trial}: the first on the queue that meets all three conditions.
 *
 * @param id     empty for any
 * @param except ids to exclude, each with the lowest backout count at which it is excluded
 * @param below  the backout count must be lower than this; 0 for no limit
 */
public record Choice(Optional<String> id, Map<String, Integer> except, int below) {

    public boolean matches(String messageId, int backoutCount) {
        return id.map(messageId::equals).orElse(true) && (below == 0 || backoutCount < below)
                && backoutCount < except.getOrDefault(messageId, Integer.MAX_VALUE);
    }

    static Choice first(int below) {
        return except(Set.of(), below);
    }

    static Choice withId(String id, int below) {
        return new Choice(Optional.of(id), Map.of(), below);
    }

    static Choice except(Set<String> ids, int below) {
        return new Choice(Optional.empty(), ids.stream().collect(Collectors.toMap(id -> id, id -> 0)), below);
    }

    /** A message that has never been backed out. */
    static Choice fresh(Set<String> except) {
        return except(except, 1);
    }
}
