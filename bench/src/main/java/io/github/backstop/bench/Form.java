// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench;

import java.util.List;

/**
 * How long a run takes and how much it covers.
 *
 * @param forks        sets of fresh JVMs one after the other
 * @param rounds       in each fork; in a round every contestant has one slice
 * @param tries        of a scenario whose control does not agree, at most
 * @param sliceMillis  of one contestant
 * @param warmUpMillis of one contestant before the first round of a scenario, at most
 * @param clients      pairs of connections
 */
public record Form(String name, int forks, int rounds, int tries, int sliceMillis, int warmUpMillis,
        List<Integer> clients) {

    private static final Form SHORT = new Form("short", 1, 7, 2, 300, 7_200, List.of(1, 4, 16));
    private static final Form FULL = new Form("full", 5, 4, 3, 2_000, 24_000, List.of(1, 4, 16));
    /** Nothing in it is a figure: it shows that the bench works. */
    private static final Form SMOKE = new Form("smoke", 1, 2, 1, 50, 120, List.of(1));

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
