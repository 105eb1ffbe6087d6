// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.model.Variables;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.render.NativeFiles;
import io.github.backstop.description.resolve.Installations;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.write.Conversion;
import io.github.backstop.description.write.VerdictLines;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** Makes a release of a description. Its converted applications last until this is closed. */
public final class PreparedRelease implements Closeable {
    private static final String CLIENT_ID = "clientId";

    private final ServerKind kind;
    private final Path deploy;
    private final Consumer<String> out;
    private final Path directory = Files.createTempDirectory("backstop-install");

    /** @param deploy the distribution's directory with Backstop's archives */
    public PreparedRelease(ServerKind kind, Path deploy, Consumer<String> out) throws IOException {
        this.kind = kind;
        this.deploy = deploy;
        this.out = out;
    }

    public Release of(DescriptionFile file, Secrets secrets) throws IOException, RefusedException {
        Installation plan = Installations.of(file, Set.of(kind.server()));
        Path archives = archivesOf(plan.namespace());
        refuseWhatCannotStart(plan);
        NativeFiles.copyDrivers(plan, directory);
        for (Conversion conversion : Conversion.all(plan)) {
            if (conversion.application().archive().isPresent()) {
                out.accept("Preparing " + conversion.application().fileName());
                conversion.writeTo(directory.resolve("apps").resolve(conversion.application().fileName()));
            }
        }
        List<ServerObject> objects = kind.objects(plan).stream().map(object -> object.withFiles(object.files().stream()
                .map((Comparison.isBackstop(object) ? archives : directory)::resolve).toList())).toList();
        return new Release(objects, portsWithABean(plan), subscriptions(plan, secrets));
    }

    private Path archivesOf(Namespace namespace) throws RefusedException {
        if (!namespace.servers().contains(kind.server())) {
            throw new RefusedException("The " + namespace + " edition does not run on " + kind.server() + ".");
        }
        Path archives = namespace == Namespace.JAVAX ? deploy.resolve("javax") : deploy;
        if (!Files.exists(archives.resolve(namespace.adapter()))) {
            throw new RefusedException(archives.resolve(namespace.adapter()) + " is missing."
                    + (namespace == Namespace.JAVAX ? " Unpack backstop-*-extras.zip where you unpacked the main zip."
                            : ""));
        }
        return archives;
    }

    private void refuseWhatCannotStart(Installation plan) throws RefusedException {
        List<Verdict> verdicts = plan.verdicts().stream().filter(verdict -> verdict.server() == kind.server()).toList();
        if (!verdicts.stream().allMatch(Verdict::runs)) {
            VerdictLines.of(plan, Set.of(kind.server())).forEach(out);
        }
        if (verdicts.stream().anyMatch(verdict -> verdict.result() == Verdict.Result.CANNOT_START)) {
            throw new RefusedException("An application cannot start on " + kind.server() + ". Nothing was changed.");
        }
    }

    /** A port whose application the team deploys itself is awaited only once it has run. */
    private static Set<String> portsWithABean(Installation plan) {
        Set<String> deployed = plan.applications().stream().filter(one -> one.archive().isPresent())
                .map(ApplicationPlan::name).collect(Collectors.toSet());
        return plan.ports().stream()
                .filter(port -> port.beans().stream().map(BeanBinding::application).anyMatch(deployed::contains))
                .map(PortPlan::name).collect(Collectors.toSet());
    }

    private Set<Subscription> subscriptions(Installation plan, Secrets secrets) {
        Map<String, PoolPlan> factories = plan.pools().stream()
                .collect(Collectors.toMap(PoolPlan::jndiName, pool -> pool));
        Set<Subscription> subscriptions = new HashSet<>();
        for (PortPlan port : plan.ports()) {
            Optional<String> clientId = Optional.ofNullable(port.lookups().get("connectionFactoryLookup"))
                    .map(factories::get).flatMap(PreparedRelease::clientId);
            for (BeanBinding bean : port.beans()) {
                Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                Stream.of(plan.adapter(), bean.declared(), port.binding(bean, kind.server(),
                        UnaryOperator.identity()), port.settings()).forEach(properties::putAll);
                clientId.ifPresent(id -> properties.put(CLIENT_ID, id));
                Subscription.of(properties, secrets::replacedIn).ifPresent(subscriptions::add);
            }
        }
        return subscriptions;
    }

    private static Optional<String> clientId(PoolPlan factory) {
        return Optional.ofNullable(factory.secrets().get(CLIENT_ID)).map(one -> Variables.reference(one.variable()))
                .or(() -> Optional.ofNullable(factory.properties().get(CLIENT_ID)));
    }

    @Override
    public void close() throws IOException {
        PathUtils.deleteDirectory(directory);
    }
}
