// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import java.util.HashSet;
import java.util.Set;

/** What a message loses of an earlier move's properties when it is moved again. */
public final class EarlierDetails {

    private EarlierDetails() { }

    /** A new cause replaces the whole of the old one, even if it has no text or no place itself. */
    public static Set<String> replacedBy(Set<String> added) {
        Set<String> replaced = new HashSet<>(added);
        if (added.contains("backstop_exception")) {
            replaced.addAll(Set.of("backstop_message", "backstop_at"));
        }
        return replaced;
    }
}
