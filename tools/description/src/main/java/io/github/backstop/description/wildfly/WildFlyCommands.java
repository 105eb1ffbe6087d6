// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Quoting;
import java.io.File;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the objects for WildFly's command line, to be run once backstop.rar is deployed. */
public final class WildFlyCommands {

    /** Last, because WildFly applies no further change to its transactions before the restart. */
    private static final String NODE_ID = """
            # With WildFly's default node id, Backstop refuses two-phase commits. A new id applies from the next start.
            set started=`/core-service=platform-mbean/type=runtime:read-attribute(name=start-time)`
            set uptime=`/core-service=platform-mbean/type=runtime:read-attribute(name=uptime)`
            if (result == "1") of /subsystem=transactions:read-attribute(name=node-identifier, resolve-expressions=true)
            /system-property=%s:add(value=$started-$uptime)
            %s
            end-if
            """.formatted(Resources.GENERATED_ID, Resources.USE_GENERATED_ID);

    private final Installation plan;
    private final List<ServerObject> objects;
    private final List<String> lines = new ArrayList<>();

    private WildFlyCommands(Installation plan) {
        this.plan = plan;
        objects = WildFlyObjects.of(plan);
    }

    public static String script(Installation plan) {
        return new WildFlyCommands(plan).write();
    }

    private String write() {
        lines.add("# Listener ports of " + Quoting.line(plan.name()) + ". Before: deploy " + plan.namespace().adapter()
                + (plan.namespace() == Namespace.JAVAX ? " --name=backstop.rar --runtime-name=backstop.rar" : ""));
        lines.add("batch");
        all(Kind.SETTING).forEach(setting -> lines.addAll(Resources.addSetting(setting)));
        Map<String, String> adapter = all(Kind.ADAPTER).get(0).properties();
        List<String> levels = Stream.concat(Stream.of(Resources.MAIN), all(Kind.FACTORY).stream()
                .map(factory -> factory.property(WildFlyObjects.TRANSACTION_SUPPORT))).distinct().toList();
        levels.forEach(level -> lines.addAll(Resources.adapter(level, adapter).add()));
        all(Kind.FACTORY).forEach(factory -> factory(factory, adapter));
        adminObjects();
        lines.add("run-batch");
        levels.forEach(level -> lines.add(Resources.adapterAddress(level) + ":activate"));
        all(Kind.DATA_SOURCE).forEach(this::dataSource);
        return String.join("\n", lines) + "\n" + NODE_ID;
    }

    private List<ServerObject> all(Kind kind) {
        return objects.stream().filter(object -> object.kind() == kind).toList();
    }

    private void factory(ServerObject factory, Map<String, String> adapter) {
        boolean hasPassword = factory.properties().containsKey("password") || adapter.containsKey("password");
        if (factory.property(WildFlyObjects.TRANSACTION_SUPPORT).equals(Resources.MAIN) && !hasPassword) {
            lines.add("# If the queue manager checks passwords, set MQ_RECOVERY_USER and MQ_RECOVERY_PASSWORD.");
        }
        lines.addAll(Resources.factory(factory, Resources.poolName(factory), adapter).add());
    }

    private void adminObjects() {
        Set<String> taken = new HashSet<>();
        Iterator<PortPlan> ports = plan.ports().iterator();
        for (ServerObject port : all(Kind.PORT)) {
            lines.addAll(Resources.adminObject(port, Resources.freeName(ports.next().name(), taken)).add());
        }
        for (ServerObject destination : all(Kind.DESTINATION)) {
            lines.addAll(Resources.adminObject(destination, Resources.freeName(destination.name(), taken)).add());
        }
    }

    /** Each gets a module, because a deployed driver must be a single jar. */
    private void dataSource(ServerObject source) {
        String name = Resources.poolName(source);
        String module = "migrated." + name;
        lines.add("module add --name=" + module + " --dependencies=java.se --resource-delimiter=, --resources="
                + source.files().stream().map(jar -> jar.toString().replace(File.separatorChar, '/'))
                        .collect(Collectors.joining(",")));
        lines.addAll(Resources.driver(name, module).add());
        lines.add("batch");
        lines.addAll(Resources.dataSource(source, name).add());
        lines.add("run-batch");
    }
}
