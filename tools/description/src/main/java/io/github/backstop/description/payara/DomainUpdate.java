// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Does one piece of work on a domain: the configuration, at most one restart, and then the applications. */
final class DomainUpdate {
    static final String OPERATORS = "backstop-operator";
    private static final Duration BOOT = Duration.ofMinutes(10);
    /** A wrong address or password can hold up the boot, and the work may be its repair. */
    private static final Duration BOOT_BEFORE_A_RESTART = Duration.ofMinutes(2);
    private static final Set<Kind> SHARED = Set.of(Kind.ADAPTER, Kind.FACTORY, Kind.DESTINATION, Kind.DATA_SOURCE);
    private static final Set<Kind> DEPLOYED = Set.of(Kind.CONSOLE, Kind.APPLICATION);

    private final Domain domain;
    private final Work work;
    private final Consumer<String> progress;
    private final DomainPlan plan;
    private final DomainWriter writer;
    private final Applications applications;
    private final References references;
    private final List<ServerObject> respelt;

    DomainUpdate(Domain domain, Work work, Consumer<String> progress) throws IOException {
        this.domain = domain;
        this.work = work;
        this.progress = progress;
        plan = DomainPlan.of(domain, work);
        writer = new DomainWriter(domain, plan);
        applications = new Applications(domain);
        references = plan.references();
        respelt = plan.respelt();
    }

    /** @param configured whether a change of the configuration takes effect only at a start */
    void run(boolean configured) throws IOException, InterruptedException, RefusedException {
        boolean restart = configured || !work.changedVariables().isEmpty() || !respelt.isEmpty()
                || !plan.xml().hasNodeId();
        EnvironmentFile file = new EnvironmentFile(domain);
        boolean environmentChanged = file.store(plan.environment(references, file.names()));
        if (domain.isRunning()) {
            restart |= work.restart() || environmentChanged;
        } else {
            start(); // asadmin can change only a running domain
            // Its ports now have their old settings, and nobody applies the new ones after a start.
            restart |= changes(Set.of(Kind.PORT)).anyMatch(change -> !change.isAddition() && !change.isRemoval());
        }
        if (restart) {
            domain.awaitBoot(BOOT_BEFORE_A_RESTART);
        } else {
            awaitBoot();
        }
        endApplications(restart);
        storeSecrets();
        configure();
        if (restart) {
            progress.accept("Stopping the domain");
            domain.stop();
            // Payara's own copy may hold a password that has just become an alias.
            Aliases.keepPrivate(domain.config("domain.xml.bak"));
            start();
            awaitBoot();
        }
        for (Change change : changes(DEPLOYED).filter(one -> !one.isRemoval()).toList()) {
            progress.accept("Deploying " + change.object().name());
            applications.deploy(change.object());
        }
        applications.enableAgain();
    }

    /**
     * A running server applies each property at once, so beans would work with half of a new connection. A release
     * that is about to go is not loaded again, and does not outlive its ports.
     */
    private void endApplications(boolean restart) throws IOException, InterruptedException, RefusedException {
        for (Change change : changes(DEPLOYED).filter(Change::isRemoval).toList()) {
            progress.accept("Undeploying " + change.object().name());
            applications.undeploy(change.object());
        }
        boolean sharedChanges = !respelt.isEmpty()
                || changes(SHARED).anyMatch(change -> !change.isAddition() && !change.properties().isEmpty());
        if (sharedChanges) {
            for (ServerObject object : work.objects()) {
                if (object.kind() == Kind.APPLICATION) {
                    applications.disable(object);
                }
            }
        }
        if (restart || changes(Set.of(Kind.PORT)).anyMatch(Change::isRemoval)) {
            for (Change change : changes(DEPLOYED).toList()) {
                applications.disable(change.object());
            }
        }
    }

    private void storeSecrets() throws IOException, InterruptedException, RefusedException {
        List<String> aliased = plan.aliased();
        for (Map.Entry<String, String> variable : work.variables().entrySet()) {
            String name = variable.getKey();
            boolean due = plan.aliases().has(name) ? work.changedVariables().contains(name) : aliased.contains(name);
            if (due && !variable.getValue().isEmpty()) {
                progress.accept("Storing " + name + " as the password alias " + Aliases.nameOf(name));
                plan.aliases().store(name, variable.getValue());
            }
            Optional<String> setting = Settings.ofVariable(name).filter(any -> work.changedVariables().contains(name));
            if (setting.isPresent()) {
                writer.storeServerSetting(setting.get(), variable.getValue());
            }
        }
        String password = work.variables().getOrDefault(Work.OPERATOR_PASSWORD, "");
        if (!password.isEmpty() && work.changedVariables().contains(Work.OPERATOR_PASSWORD)) {
            progress.accept("Storing the password of the user operator");
            boolean exists = domain.asadmin().call(List.of("list-file-users")).lines()
                    .anyMatch(line -> line.strip().equals("operator"));
            domain.asadmin().call(exists ? List.of("update-file-user", "operator")
                    : List.of("create-file-user", "--groups", OPERATORS, "operator"),
                    "AS_ADMIN_USERPASSWORD", password);
        }
    }

    private void configure() throws IOException, InterruptedException, RefusedException {
        writer.giveNodeId();
        List<Change> changes = changes(Set.of(Kind.SETTING, Kind.ADAPTER, Kind.FACTORY, Kind.DESTINATION,
                Kind.DATA_SOURCE, Kind.PORT)).toList();
        Optional<Change> ofTheAdapter = changes.stream()
                .filter(change -> change.object().kind() == Kind.ADAPTER && !change.isAddition() && !change.isRemoval())
                .findFirst();
        for (Change change : changes) {
            if (!ofTheAdapter.equals(Optional.of(change))) {
                configure(change);
            }
        }
        for (ServerObject object : respelt) {
            writer.store(object);
        }
        // Last, because it restarts for each property, and may fail with half of them.
        if (ofTheAdapter.isPresent()) {
            configure(ofTheAdapter.get());
        }
        for (String name : work.changedVariables()) {
            if ("".equals(work.variables().get(name)) && plan.aliases().has(name)) {
                plan.aliases().delete(name);
            }
        }
    }

    private void configure(Change change) throws IOException, InterruptedException, RefusedException {
        ServerObject object = change.object();
        progress.accept((change.isRemoval() ? "Removing " : "Storing ") + object.name());
        if (change.isRemoval()) {
            applications.undeploy(object);
            writer.remove(object);
            return;
        }
        writer.store(object);
        if (change.isAddition() && object.kind() == Kind.ADAPTER) {
            applications.deploy(object);
        }
    }

    private void start() throws IOException, InterruptedException, RefusedException {
        DomainFiles files = new DomainFiles(domain);
        for (Change change : changes(Set.of(Kind.DRIVER)).toList()) {
            if (change.isRemoval()) {
                Files.deleteIfExists(files.library(change.object().name()));
            } else {
                PrivateFiles.copy(change.object().files().get(0), files.library(change.object().name()));
            }
        }
        for (Change change : changes(Set.of(Kind.ADAPTER)).filter(Change::filesChanged).toList()) {
            if (!change.isAddition()) {
                files.replaceAdapter(applications.find(change.object()).orElseThrow(), change.object().files().get(0));
            }
        }
        // This start is like the later ones, and keeps the secrets out of the server's environment.
        Set<String> secrets = new HashSet<>(work.variables().keySet());
        secrets.add(Work.OPERATOR_PASSWORD);
        domain.asadmin().environment().keySet().stream().filter(plan.aliases()::has).forEach(secrets::add);
        secrets.removeAll(references.all());
        progress.accept("Starting the domain");
        domain.start(secrets);
    }

    private void awaitBoot() throws IOException, InterruptedException, RefusedException {
        if (!domain.awaitBoot(BOOT)) {
            throw new IOException("The domain has not loaded its applications after " + BOOT.toMinutes()
                    + " minutes; see " + domain.log());
        }
    }

    private Stream<Change> changes(Set<Kind> kinds) {
        return work.changes().stream().filter(change -> kinds.contains(change.object().kind()));
    }
}
