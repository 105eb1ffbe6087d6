// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Hands out names that differ from each other, although names in the cell may differ only in punctuation. */
public final class UniqueNames {
    private final Set<String> used = new HashSet<>();
    private final Map<String, Integer> suffixes = new HashMap<>();

    /** Replaces the characters that some server does not allow in a resource's name. */
    public static String plain(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "_");
    }

    public String claim(String wanted) {
        String name = wanted;
        while (!used.add(name)) {
            name = wanted + "_" + (suffixes.merge(wanted, 1, Integer::sum) + 1);
        }
        return name;
    }
}
