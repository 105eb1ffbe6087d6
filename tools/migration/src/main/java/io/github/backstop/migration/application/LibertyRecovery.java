// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.application;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** By default, Liberty recovers after a crash only when the next transaction begins. */
public final class LibertyRecovery {
    /** Of the element {@code transaction}. Recovery can begin before the adapter, and would then wait a minute. */
    public static final Map<String, String> ATTRIBUTES = Map.of("recoverOnStartup", "true",
            "heuristicRetryInterval", "5s");

    private LibertyRecovery() { }

    /** Adds the attributes that no file sets. Liberty merges all elements of that name. */
    static void startWithTheServer(EditableElement main, Collection<EditableElement> roots) {
        List<EditableElement> present = roots.stream().flatMap(root -> root.children("transaction")).toList();
        String missing = ATTRIBUTES.keySet().stream().sorted()
                .filter(name -> present.stream().allMatch(element -> element.setting(name).isEmpty()))
                .map(name -> " " + name + "=\"" + ATTRIBUTES.get(name) + "\"").collect(Collectors.joining());
        if (!missing.isEmpty()) {
            main.addChild("<transaction" + missing + "/>");
        }
    }
}
