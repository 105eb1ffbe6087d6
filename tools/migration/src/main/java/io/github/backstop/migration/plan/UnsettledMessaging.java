// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.migration.cell.Application;
import io.github.backstop.migration.cell.BeanBinding;
import io.github.backstop.migration.internal.AdapterRules;
import io.github.backstop.migration.internal.Change;
import io.github.backstop.migration.internal.JndiNames;
import io.github.backstop.migration.internal.ModuleMessaging.Use;
import io.github.backstop.migration.internal.Origin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds what an application says about messaging and the plan does not account for. */
final class UnsettledMessaging {
    private final ServerResources resources;
    private final Application application;
    private final List<Change> changes = new ArrayList<>();

    private UnsettledMessaging(ServerResources resources, Application application) {
        this.resources = resources;
        this.application = application;
    }

    /** Call it when the ports are planned. */
    static List<Change> of(ServerResources resources, Application application) {
        return new UnsettledMessaging(resources, application).find();
    }

    private List<Change> find() {
        List<Use> uses = application.jmsUses();
        changes.addAll(new DefaultFactory(resources).changes(uses));
        uses.forEach(this::name);
        application.modules().forEach(module -> module.beans().forEach(bean -> properties(bean,
                module.components().messaging().propertyFiles().getOrDefault(bean.bean(), Map.of()))));
        application.resources().stream().filter(resource -> !resource.isDataSource()).forEach(resource -> changes.add(
                new Change(resource.source().file(), "defines " + resource.jndiName() + " for itself, which is not "
                        + "carried over; define it for the server, and migrate again")));
        if (resources.origin.type() == Origin.Type.ARCHIVE) { // a known server read none of them
            changes.addAll(application.contents().unread().naming(application.modules().stream()
                    .flatMap(module -> module.beans().stream()).map(BeanBinding::bean).toList()));
        }
        return changes.stream().map(Change::whenCalled).toList();
    }

    /** {@link Verdicts} checks the names of the server. */
    private void name(Use use) {
        String name = use.name();
        if (name.isEmpty()) {
            changes.add(new Change(use.file(), "injects the destination " + use.reference() + " outside an enterprise "
                    + "bean, where it gets no binding; give it a lookup, and migrate again"));
        } else if (JndiNames.isScoped(name) && !name.equals(JndiNames.DEFAULT_FACTORY)
                && !application.contents().defined().has(name) && resources.find(name).isEmpty()) {
            changes.add(new Change(use.file(), "uses the JMS resource " + name + ", which is not carried over; use a "
                    + "name of the server such as jms/name, and migrate again"));
        }
    }

    private void properties(BeanBinding bean, Map<String, Path> files) {
        for (String name : resources.leftBehind.getOrDefault(bean, List.of())) {
            boolean reachesAdapter = AdapterRules.restricts(name)
                    && bean.properties().get(name).equals(bean.declared().get(name));
            // the pairs within arbitraryProperties count as properties
            Path file = files.getOrDefault(name, bean.declared().containsKey("arbitraryProperties") ? null
                    : files.get("arbitraryProperties"));
            if (file != null && !reachesAdapter) {
                changes.add(new Change(file, "gives bean " + bean.bean() + " the activation property " + name
                        + ", which is not carried over; if it matters, set its equivalent on the port"));
            }
        }
    }
}
