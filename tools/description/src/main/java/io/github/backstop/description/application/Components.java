// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a module's classes and descriptors declare.
 *
 * @param beans     {@code session}, {@code message-driven} or {@code entity}, by the name of each enterprise bean
 * @param types     the Java type of each resource that it needs, by global JNDI name; empty where it is unknown
 * @param lookups   the global names in its code, as the code spells them, which no binding can replace
 * @param injected  the relative JNDI names that its {@code @Resource} annotations point to
 * @param values    the JNDI names from which it has a text or a number injected
 * @param annotated whether it is of Java EE 5 or later, so that Liberty reads its .xml bindings
 */
public record Components(Map<String, String> beans, Map<String, String> types, Set<String> lookups,
                         Set<String> injected, Set<String> values, boolean annotated, List<Change> changes,
                         ModuleSettings settings, ModuleMessaging messaging) {

    public static final Components NONE = new Components(Map.of(), Map.of(), Set.of(), Set.of(), Set.of(), false,
            List.of(), ModuleSettings.NONE, ModuleMessaging.NONE);
}
