// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.liberty.LibertyServer;
import io.github.backstop.description.payara.AsadminCommands;
import io.github.backstop.description.payara.MicroFiles;
import io.github.backstop.description.payara.PayaraGroupScript;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.wildfly.WildFlyCommands;
import io.github.backstop.description.write.ConsoleFiles;
import io.github.backstop.description.write.ProductionQueues;
import io.github.backstop.description.write.ServerDataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;

/** The files that set up each kind of server, and the MQSC. */
public final class NativeFiles {
    private NativeFiles() { }

    /** Returns their texts by name. */
    public static Map<String, String> of(Installation plan) {
        Map<String, String> files = new TreeMap<>(ConsoleFiles.of(plan));
        if (plan.namespace().servers().contains(TargetServer.PAYARA)) {
            files.put("payara.sh", AsadminCommands.script(plan));
            files.put(PayaraGroupScript.FILE, PayaraGroupScript.of(plan));
            files.putAll(MicroFiles.of(plan));
        }
        files.put("wildfly.cli", WildFlyCommands.script(plan));
        files.put("liberty-server.xml", LibertyServer.xml(plan));
        files.put("liberty-jvm.options", LibertyServer.jvmOptions(plan));
        if (plan.console()) {
            files.put("liberty-console.xml", LibertyServer.console(plan));
        }
        files.put(ProductionQueues.FILE, ProductionQueues.script(plan));
        return files;
    }

    /** Copies the drivers that this machine has to where the files expect them. */
    public static void copyDrivers(Installation plan, Path directory) throws IOException {
        for (DataSourcePlan.DriverJar jar : ServerDataSources.jars(plan)) {
            Files.createDirectories(directory.resolve(jar.path()).getParent());
            if (jar.original().isPresent()) {
                Files.copy(jar.original().get(), directory.resolve(jar.path()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
