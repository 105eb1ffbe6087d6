// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.members;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Which members have looked for a message in vain. The port's record of failures does not say where one lies. */
final class Misses {
    private static final int MOST = 10_000;

    // guarded by this
    private final Map<Object, Set<String>> missedAt = new LinkedHashMap<>();

    /** Notes that one member does not have the message, and returns whether all have now said so. */
    synchronized boolean isLast(Object message, String member, Set<String> all) {
        Set<String> missed = missedAt.computeIfAbsent(message, key -> new HashSet<>());
        missed.add(member);
        if (missed.containsAll(all)) {
            missedAt.remove(message);
            return true;
        }
        if (missedAt.size() > MOST) {
            missedAt.remove(missedAt.keySet().iterator().next());
        }
        return false;
    }
}
