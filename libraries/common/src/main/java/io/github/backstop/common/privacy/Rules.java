// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.List;
import java.util.Set;

/**
 * What a privacy file says.
 *
 * @param fields      compared in any case
 * @param hiddenPorts names, which may end with a star
 * @param warnings    about rules that hide more than they say, each with its line
 */
record Rules(List<Mask> masks, Set<String> fields, List<String> hiddenPorts, boolean limitsViewers,
        boolean allowsOriginals, List<String> warnings) {
    static final Rules NONE = new Rules(List.of(), Set.of(), List.of(), true, true, List.of());
    static final Rules EVERYTHING = new Rules(List.of(Mask.EVERYTHING), Set.of(), List.of(), true, false, List.of());
}
