// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.property;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that a misspelt property was probably meant to have. */
public final class Spelling {
    private static final int MOST_EDITS = 3;
    private static final int LETTERS_PER_EDIT = 4;

    private Spelling() { }

    /** Returns the closest name, ignoring case, or empty if none is close. */
    public static Optional<String> closest(String typed, Collection<String> names) {
        String wanted = normalized(typed);
        int allowed = Math.min(MOST_EDITS, wanted.length() / LETTERS_PER_EDIT);
        return names.stream().filter(name -> distance(wanted, normalized(name)) <= allowed)
                .min(Comparator.comparingInt(name -> distance(wanted, normalized(name))));
    }

    /** Returns a suggestion to append to a message, or an empty string. */
    public static String hint(String typed, Collection<String> names) {
        return closest(typed, names).map(name -> " (did you mean " + name + "?)").orElse("");
    }

    /** WebSphere's files say maxRetries where its console says Maximum retries. */
    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT).replace("maximum", "max");
    }

    /** Levenshtein distance. This module has no dependencies, because it is loaded into users' applications. */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int i = 0; i < from.length(); i++) {
            int[] next = new int[row.length];
            next[0] = i + 1;
            for (int j = 0; j < to.length(); j++) {
                int replace = row[j] + (from.charAt(i) == to.charAt(j) ? 0 : 1);
                next[j + 1] = Math.min(replace, Math.min(row[j + 1], next[j]) + 1);
            }
            row = next;
        }
        return row[to.length()];
    }
}
