// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.Archive;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.formats.internal.BuildVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The copy of an application that all servers can deploy: with its descriptors, its repairs and its namespace. */
public final class Conversion {
    private record Listener(PortPlan port, BeanBinding bean) { }

    private final ApplicationPlan application;
    private final Namespace namespace;
    private final Map<String, Map<String, String>> descriptors = new TreeMap<>();

    private Conversion(ApplicationPlan application, Namespace namespace) {
        this.application = application;
        this.namespace = namespace;
    }

    /** Writes the descriptors in memory, and converts nothing yet. */
    public static Conversion of(Installation plan, ApplicationPlan application) throws IOException {
        return of(plan, List.of(application)).get(0);
    }

    /** Returns one for each application of the plan. */
    public static List<Conversion> all(Installation plan) throws IOException {
        return of(plan, plan.applications());
    }

    private static List<Conversion> of(Installation plan, List<ApplicationPlan> applications) throws IOException {
        Dialect payara = new Dialect(TargetServer.PAYARA, plan);
        Dialect wildFly = new Dialect(TargetServer.WILDFLY, plan);
        Map<String, List<Listener>> listeners = plan.ports().stream()
                .flatMap(port -> port.beans().stream().map(bean -> new Listener(port, bean)))
                .collect(Collectors.groupingBy(listener -> listener.bean().application()));
        List<Conversion> all = new ArrayList<>();
        for (ApplicationPlan application : applications) {
            Conversion conversion = new Conversion(application, plan.namespace());
            conversion.describe(listeners.getOrDefault(application.name(), List.of()),
                    path -> new BeanDescriptors(plan.namespace(), payara, wildFly));
            all.add(conversion);
        }
        return all;
    }

    private void describe(List<Listener> listeners, Function<String, BeanDescriptors> empty) throws IOException {
        Map<String, BeanDescriptors> beans = new TreeMap<>();
        listeners.forEach(one -> beans.computeIfAbsent(one.bean().module(), empty).add(one.port(), one.bean()));
        boolean alone = application.archive().filter(Archive::isModule).isPresent();
        for (ApplicationPlan.ModulePlan module : application.modules()) {
            String path = module.module().path();
            BeanDescriptors own = beans.computeIfAbsent(path, empty);
            own.add(module, application.contents().ownJson().prefersOwnClasses(alone ? "" : path + "/"));
            descriptors.put(path, new LibertyBindings(module, own).files());
        }
        beans.forEach((path, own) -> descriptors.computeIfAbsent(path, key -> new TreeMap<>()).putAll(own.files()));
    }

    public ApplicationPlan application() {
        return application;
    }

    /** Returns the new descriptors by module and file name, without the entries that may hold passwords. */
    public Map<String, Map<String, String>> descriptors() {
        return descriptors;
    }

    private Map<String, Map<String, String>> packedDescriptors() throws IOException {
        Map<String, Map<String, String>> packed = new TreeMap<>();
        descriptors.forEach((module, files) -> packed.put(module, new TreeMap<>(files)));
        for (ApplicationPlan.ModulePlan module : application.modules()) {
            ReplacedDescriptors.keep(module.module().components().messaging(), packed.get(module.module().path()));
        }
        return packed;
    }

    /** Returns the SHA-256 of all that decides the copy. Two copies of one input differ in their timestamps. */
    public String fingerprint() throws IOException {
        Fingerprint inputs = new Fingerprint().add(BuildVersion.text()).add(namespace.toString());
        packedDescriptors().forEach((module, files) ->
                files.forEach((name, text) -> inputs.add(module).add(name).add(text)));
        for (ArchiveContents.Repair repair : application.contents().repairs(namespace)) {
            inputs.add(repair.path()).add(repair.bytes().orElse(new byte[0]));
        }
        Archive archive = application.archive().orElseThrow();
        return inputs.add(archive.entry()).add(archive.file()).text();
    }

    /** Converts the archive. The target appears only when it is complete. */
    public void writeTo(Path target) throws IOException {
        Files.createDirectories(target.toAbsolutePath().getParent());
        ArchiveCopy.write(application.archive().orElseThrow(), packedDescriptors(),
                application.contents().repairs(namespace), application.contents().largeDataFiles(), namespace,
                target.toAbsolutePath());
    }
}
