// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import io.github.backstop.description.application.LibertyRecovery;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Makes an edited Liberty recover when it starts. */
final class LibertyTransactions {
    private LibertyTransactions() { }

    /** Adds the attributes that no file sets. Liberty merges all elements of that name. */
    static void recoverAtStart(EditableElement main, Collection<EditableElement> roots) {
        List<EditableElement> present = roots.stream().flatMap(root -> root.children("transaction")).toList();
        String missing = LibertyRecovery.ATTRIBUTES.keySet().stream().sorted()
                .filter(name -> present.stream().allMatch(element -> element.setting(name).isEmpty()))
                .map(name -> " " + name + "=\"" + LibertyRecovery.ATTRIBUTES.get(name) + "\"")
                .collect(Collectors.joining());
        if (!missing.isEmpty()) {
            main.addChild("<transaction" + missing + "/>");
        }
    }
}
