// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.application.LibertyLocations;
import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.server.ServerObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Joins the converted applications with the elements that a Liberty input keeps. */
final class LibertyApplications {

    private LibertyApplications() { }

    /** Returns the kept elements and one for each application. An application's own element keeps its settings. */
    static List<ConfigElement> elements(Installation plan) {
        List<ConfigElement> elements = new ArrayList<>(plan.origin().liberty().elements());
        List<ConfigElement> configured = elements.stream()
                .filter(element -> LibertyLocations.isApplication(element.name())).toList();
        List<ApplicationPlan> converted = plan.applications().stream().filter(one -> one.archive().isPresent())
                .toList();
        for (ApplicationPlan application : converted) {
            String file = application.fileName();
            boolean alone = configured.size() == 1 && converted.size() == 1;
            Optional<ConfigElement> own = configured.stream().filter(element -> LibertyLocations
                    .isLocationOf(element.attributes().getOrDefault("location", ""), file, alone)).findFirst();
            own.ifPresent(elements::remove);
            Set<String> withPorts = plan.ports().stream().flatMap(port -> port.beans().stream())
                    .filter(bean -> bean.application().equals(application.name())).map(BeanBinding::bean)
                    .collect(Collectors.toSet());
            ServerObject object = LibertyObjects.application(application);
            elements.add(own.map(one -> pointedAt(object, unbind(one, withPorts))).orElseGet(() -> element(object)));
        }
        return elements;
    }

    static ConfigElement element(ServerObject application) {
        return pointedAt(application, LibertyElements.element(
                application.name().endsWith(".jar") ? "ejbApplication" : "application", Map.of()));
    }

    /** The old specifications are gone, and their names would override those in the converted archive. */
    private static ConfigElement unbind(ConfigElement element, Set<String> beans) {
        String name = element.children().stream().filter(child -> child.name().equals("name"))
                .map(ConfigElement::text).findFirst().orElse(element.attributes().getOrDefault("name", ""));
        return new ConfigElement(element.name(), element.attributes(), element.text(), element.children().stream()
                .filter(child -> !(child.name().equals("jca-adapter") && beans.contains(name.strip())))
                .map(child -> unbind(child, beans)).toList());
    }

    private static ConfigElement pointedAt(ServerObject application, ConfigElement element) {
        Map<String, String> attributes = new LinkedHashMap<>(element.attributes());
        attributes.put(LibertyElements.LOCATION, application.property(LibertyElements.LOCATION));
        List<ConfigElement> children = new ArrayList<>(element.children());
        String provider = application.property(LibertyElements.CLASS_PROVIDER);
        if (!provider.isEmpty()) {
            ConfigElement loader = children.stream().filter(child -> child.name().equals("classloader")).findFirst()
                    .orElse(new ConfigElement("classloader", Map.of(), "", List.of()));
            children.remove(loader);
            Map<String, String> settings = new LinkedHashMap<>(loader.attributes());
            settings.merge(LibertyElements.CLASS_PROVIDER, provider,
                    (old, ours) -> old.contains(ours) ? old : old + "," + ours);
            children.add(new ConfigElement("classloader", settings, "", loader.children()));
        }
        return new ConfigElement(element.name(), attributes, "", children);
    }
}
