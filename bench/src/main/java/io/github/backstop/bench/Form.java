// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench;

import java.util.List;

/**
 * How long a run takes and how much it covers.
 *
 * @param forks        sets of fresh JVMs one after the other
 * @param rounds       in each fork; in a round every contestant has one slice
 * @param sliceMillis  of one contestant
 */
public record Form(String name, int forks, int rounds, int sliceMillis) {

    private static final Form SHORT = new Form("short", 1, 7, 300);
    private static final Form FULL = new Form("full", 5, 4, 2_000);
    /** Nothing in it is a figure: it shows that the bench works. */
    private static final Form SMOKE = new Form("smoke", 1, 2, 50);

    /** @throws IllegalArgumentException for a name that is none of short, full, smoke */
    public static Form named(String name) {
        for (Form form : List.of(SHORT, FULL, SMOKE)) {
            if (form.name.equals(name)) {
                return form;
            }
        }
        throw new IllegalArgumentException("form '" + name + "': short, full and smoke are known");
    }
}
