// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.install.Comparison.Rules;
import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.Work;
import java.io.Closeable;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Decides what an installation changes, and shows it. {@link Rollout} then does it. */
public final class Installer {
    private final ServerDriver driver;
    private final PortConsole console;
    private final InstallOptions options;
    private final Consumer<String> out;
    private final RecordDirectory directory;
    private final Checksums checksums = new Checksums();

    /** An installer is good for one run. */
    public Installer(ServerDriver driver, PortConsole console, InstallOptions options, Consumer<String> out) {
        this.driver = driver;
        this.console = console;
        this.options = options;
        this.out = out;
        directory = new RecordDirectory(driver.directory());
    }

    /** @throws RefusedException unless the server has the release and its ports are good */
    @SuppressWarnings("try")
    public void install(Release release, Map<String, String> variables)
            throws IOException, InterruptedException, RefusedException {
        try (Closeable lock = lock()) {
            run(directory.read(), release, variables, false);
        }
    }

    /** Installs the release before the last one. The secrets and Backstop's own archives stay. */
    @SuppressWarnings("try")
    public void installPrevious() throws IOException, InterruptedException, RefusedException {
        try (Closeable lock = lock()) {
            InstallRecord record = directory.read();
            Release previous = record.previous().orElseThrow(() ->
                    new RefusedException("This server has no previous installation."));
            run(record, previous.withBackstopOf(record.installed().orElse(previous)), Map.of(), true);
        }
    }

    private Closeable lock() throws IOException, RefusedException {
        return options.dryRun() ? () -> { } : directory.lock();
    }

    private void run(InstallRecord stored, Release given, Map<String, String> variables, boolean goesBack)
            throws IOException, InterruptedException, RefusedException {
        Release wanted = options.dryRun() ? given : given.withObjects(directory.keep(given.objects(), checksums));
        Survey server = Survey.of(driver, console, Rollout.known(stored, wanted));
        boolean adoption = stored.isEmpty() && server.hasAdapter();
        Release installed = adoption ? server.asInstalled(wanted, console) : stored.installed().orElse(Release.NONE);
        Comparison comparison = new Comparison(wanted.objects(), stored, server.objects(), new Rules(adoption,
                options.overwrite(), object -> options.reset().contains(Wording.name(object))), checksums);
        comparison.kept().forEach(line -> out.accept("Keep " + line));

        Refusals refusals = new Refusals(options);
        refusals.ofUnknownResets(wanted.objects());
        refusals.ofPoolNames(wanted.objects(), server);
        refusals.ofSubscriptions(subscriptions(stored, installed, server), wanted);
        if (adoption) {
            refusals.ofUnseenSubscriptions(wanted, server);
        }
        refusals.ofConflicts(comparison, installed, wanted, adoption);
        refusals.throwIfAny();

        Work work = show(comparison, stored, server, variables);
        if (!server.unseen().isEmpty() && !work.restart()) {
            throw new RefusedException("install cannot see the ports, so it has changed nothing. " + server.unseen());
        }
        driver.validate(work);
        if (options.dryRun()) {
            out.accept("This was a dry run. Nothing was changed.");
            return;
        }
        InstallRecord record = adoption
                ? stored.adopting(installed.withObjects(directory.keep(installed.objects(), checksums))) : stored;
        PortWatch watch = new PortWatch(console, options, server.deployedPorts(), out);
        new Rollout(driver, watch, directory, server, checksums).run(record, wanted, work, goesBack);
    }

    /** Returns those that the server may read. One from a change on the server counts if that can be replaced. */
    private Set<Subscription> subscriptions(InstallRecord record, Release installed, Survey server)
            throws IOException, InterruptedException, RefusedException {
        Set<Subscription> all = new TreeSet<>(Comparator.comparing(Subscription::key));
        all.addAll(installed.subscriptions());
        record.unfinished().forEach(release -> all.addAll(release.subscriptions()));
        if (options.overwrite() || !options.reset().isEmpty()) {
            all.addAll(server.subscriptions(installed.ports(), console));
        }
        return all;
    }

    private Work show(Comparison comparison, InstallRecord record, Survey server, Map<String, String> variables) {
        List<Change> changes = comparison.changes();
        boolean restart = changes.stream().map(driver::interruption).anyMatch(Interruption.RESTART::equals);
        for (Change change : changes) {
            Wording.lines(change, server.running() ? " (" + Wording.effect(driver.interruption(change)) + ")" : "")
                    .forEach(out);
        }
        String effect = server.running() ? " (" + Wording.effect(Interruption.RESTART) + ")" : "";
        Set<String> changedVariables = record.variables().changed(variables);
        if (!changedVariables.isEmpty()) {
            out.accept("Store " + String.join(", ", changedVariables) + effect);
        }
        // Nobody knows which of its changes are in force.
        if (!record.unfinished().isEmpty()) {
            out.accept("Clear up after an installation that did not end" + effect);
        }
        if (!server.running()) {
            out.accept("Start the server");
        }
        restart |= !changedVariables.isEmpty() || !record.unfinished().isEmpty() || !server.running();
        if (changes.isEmpty() && !restart) {
            out.accept("Nothing to change.");
        }
        return new Work(changes, comparison.objects(), variables, changedVariables, restart);
    }
}
