// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.WildFlyBeans;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.write.ArchiveCopy;
import io.github.backstop.migration.edit.ConfigEditor;
import io.github.backstop.migration.edit.EditPlan;
import io.github.backstop.migration.plan.ServerPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Writes the input's own files with Backstop in place of IBM's adapter. */
final class EditedFiles {
    static final String DIRECTORY = "edited";

    private static final String APPLICATIONS = "edited-apps";

    private EditedFiles() { }

    static void write(Path server, ServerPlan plan) throws IOException {
        if (plan.edits().isEmpty()) {
            return;
        }
        ConfigEditor.Edits edits = plan.edits().get();
        Path directory = Files.createDirectories(server.resolve(DIRECTORY));
        for (Map.Entry<Path, byte[]> file : edits.files().entrySet()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.write(directory.resolve(file.getKey()), file.getValue());
        }
        if (plan.origin().type() == Origin.Type.WILDFLY) {
            Map<BeanBinding, PortPlan> ports = PortPlan.byBean(plan.ports());
            for (ApplicationPlan application : plan.applications()) {
                application(server.resolve(APPLICATIONS), application, ports, plan);
            }
        }
    }

    /** WildFly keeps activation properties in the application, so the defaults of IBM's adapter go there. */
    private static void application(Path directory, ApplicationPlan application, Map<BeanBinding, PortPlan> ports,
                                    ServerPlan plan) throws IOException {
        Map<String, Map<String, String>> modules = new TreeMap<>();
        for (ApplicationPlan.ModulePlan module : application.modules()) {
            Map<String, Map<String, String>> beans = new TreeMap<>();
            module.module().beans().stream().filter(ports::containsKey).forEach(bean ->
                    beans.put(bean.bean(), defaults(bean, ports.get(bean), plan.setup().production())));
            beans.values().removeIf(Map::isEmpty);
            if (!beans.isEmpty()) {
                modules.put(module.module().path(), Map.of("jboss-ejb3.xml", WildFlyBeans.withProperties(
                        module.module().components().settings().wildFlyDescriptor(), plan.namespace(), beans)));
            }
        }
        Path target = Files.createDirectories(directory).resolve(application.fileName());
        // for javax, nothing is converted
        ArchiveCopy.write(application.archive().orElseThrow(), modules, List.of(), Set.of(), Namespace.JAVAX, target);
    }

    private static Map<String, String> defaults(BeanBinding bean, PortPlan port, boolean production) {
        EditPlan.Sessions sessions = EditPlan.Sessions.of(port.settings(), bean.properties());
        Map<String, String> defaults = new TreeMap<>(production ? Map.of() : Map.of("maximumRetries", "-1"));
        defaults.put(sessions.isCapped() ? "maximumSessions" : "maxPoolDepth", sessions.planned());
        defaults.keySet().removeAll(bean.properties().keySet());
        return defaults;
    }
}
