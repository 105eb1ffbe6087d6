// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.w3c.dom.Element;

/** Writes the values that were in force into a descriptor's {@code env-entry} elements, which every server reads. */
final class EnvironmentEntries {
    private final Map<List<String>, List<Element>> declared = new HashMap<>();
    private final boolean web;

    /** @param web whether the descriptor is in a web module, whose components share one environment */
    EnvironmentEntries(Element root, boolean web) {
        this.web = web;
        for (Element entry : XmlDocuments.descendants(root, "env-entry")) {
            declared.computeIfAbsent(key(DescriptorRepair.text((Element) entry.getParentNode(), "ejb-name"),
                    JndiNames.inEnvironment(DescriptorRepair.text(entry, "env-entry-name"))),
                    any -> new ArrayList<>()).add(entry);
        }
    }

    private List<String> key(String bean, String name) {
        return List.of(web ? "" : bean, name);
    }

    boolean declares(ModuleSettings.EnvironmentEntry entry) {
        return declared.containsKey(key(entry.bean(), entry.name()));
    }

    /** Returns whether the descriptor had another value. */
    boolean set(ModuleSettings.EnvironmentEntry entry) {
        boolean changed = false;
        for (Element element : declared.getOrDefault(key(entry.bean(), entry.name()), List.of())) {
            changed |= set(element, entry);
        }
        return changed;
    }

    private static boolean set(Element element, ModuleSettings.EnvironmentEntry entry) {
        List<Element> values = XmlDocuments.children(element, "env-entry-value");
        if (!values.isEmpty() && ClassFile.oneLine(values.get(0).getTextContent()).strip().equals(entry.value())) {
            return false;
        }
        Element value = values.isEmpty() ? XmlDocuments.append(element, "env-entry-value") : values.get(0);
        value.setTextContent(entry.value());
        XmlDocuments.children(element, "mapped-name|injection-target").forEach(element::appendChild); // they come last
        XmlDocuments.children(element, "lookup-name").forEach(element::removeChild);
        return true;
    }
}
