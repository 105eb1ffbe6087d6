// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.install.Comparison.Rules;
import io.github.backstop.description.install.PortConsole.PortState;
import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerDriver;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes the server, waits for its ports, and goes back if the server or a port refuses. The record is written before
 * the first change and after the last, so the next run knows of all that a kill can leave.
 */
record Rollout(ServerDriver driver, PortWatch watch, RecordDirectory directory, Survey before, Checksums checksums) {

    /** Returns each form of each object that the server may have from an installation, the wanted one first. */
    static List<ServerObject> known(InstallRecord record, Release wanted) {
        return Stream.of(Stream.of(wanted), record.unfinished().stream(), record.installed().stream())
                .flatMap(all -> all).flatMap(release -> release.objects().stream()).distinct().toList();
    }

    void run(InstallRecord record, Release wanted, Work planned, boolean goesBack)
            throws IOException, InterruptedException, RefusedException {
        Release installed = record.installed().orElse(Release.NONE);
        Set<String> removed = removedPorts(record, wanted, planned);
        Set<String> awaited = new TreeSet<>(before.deployedPorts());
        awaited.addAll(wanted.ports());
        awaited.removeAll(removed);

        Release earlier = before.withTakenOver(record.lastComplete().orElse(Release.NONE), wanted, record);
        Release kept = earlier.withObjects(directory.keep(earlier.objects(), checksums));
        InstallRecord begun = record.beginning(wanted, record.installed().map(any -> kept), goesBack,
                planned.changedVariables());
        Map<String, PortState> troubled;
        if (planned.changes().isEmpty() && !planned.restart()) {
            troubled = watch.await(awaited, Set.of());
        } else {
            Work work = withCopies(planned);
            // The server's own values, except for what an unfinished installation has left there
            List<ServerObject> wayBack = directory.keep(record.unfinished().isEmpty() ? before.objects()
                    : new Comparison(kept.objects(), record, before.objects(), Rules.PLAIN, checksums).objects(),
                    checksums);
            Set<String> withABean = replacesUnknownBuild(work, installed) ? wanted.ports() : awaited;
            directory.write(begun);
            try {
                change(work, before.presentPorts());
                troubled = watch.await(awaited, before.refusedPorts());
                requireAccepted(troubled, withABean);
            } catch (RefusedException | IOException failure) {
                throw goBack(record, begun, withKnownFiles(wayBack, installed), work, failure);
            }
        }
        finish(begun.finishing(wanted, planned.variables()));
        removed.forEach(port -> say("The port " + port + " counts as missing once it no longer runs. If it has gone for"
                + " good, run: backstop retire " + port));
        if (!troubled.isEmpty()) {
            throw new RefusedException("The server has the file's set-up, but these ports do not work:"
                    + PortWatch.list(troubled) + "\nRun backstop check for the cause and its fix.");
        }
        say("Done. Test the server with backstop check.");
    }

    /** Returns the ports that are meant to go: with their bean, or with their object. */
    private Set<String> removedPorts(InstallRecord record, Release wanted, Work work) {
        Set<String> removed = new TreeSet<>(record.installed().orElse(Release.NONE).ports());
        record.unfinished().forEach(release -> removed.addAll(release.ports()));
        work.changes().stream().filter(change -> change.isRemoval() && change.object().kind() == Kind.PORT)
                .map(change -> Wording.name(change.object())).filter(before.ports()::containsKey)
                .forEach(removed::add);
        removed.removeAll(wanted.ports());
        return removed;
    }

    /** Returns whether an archive goes that no installation has brought, and whose beans are therefore unknown. */
    private boolean replacesUnknownBuild(Work work, Release installed) throws IOException {
        Map<ServerObject.Id, ServerObject> recorded = Comparison.byId(installed.objects());
        for (Change change : work.changes()) {
            boolean replaces = !change.isAddition() && (change.isRemoval() || change.filesChanged());
            if (replaces && change.object().kind() == Kind.APPLICATION) {
                ServerObject known = recorded.get(change.object().id());
                List<Path> deployed = change.before().orElseThrow().files();
                boolean isKnown = known != null
                        && (deployed.isEmpty() || checksums.of(known.files()).equals(checksums.of(deployed)));
                if (!isKnown) {
                    return true;
                }
            }
        }
        return false;
    }

    /** @param applicable the ports that the server has; they get an Apply if their settings change */
    private void change(Work work, Set<String> applicable) throws IOException, InterruptedException, RefusedException {
        driver.apply(work);
        List<String> ports = work.restart() ? List.of() : work.changes().stream()
                .filter(change -> !change.isRemoval() && driver.interruption(change) == Interruption.PORT)
                .map(change -> Wording.name(change.object())).filter(applicable::contains).toList();
        for (String port : ports) {
            say("Applying the settings of " + port);
            watch.console().apply(port);
        }
        say("Waiting for the ports");
    }

    /**
     * Refuses a result that calls for the way back.
     *
     * @param withABean the ports of which it is known that their bean stays
     */
    private void requireAccepted(Map<String, PortState> troubled, Set<String> withABean) throws RefusedException {
        Map<String, PortState> refused = new TreeMap<>(troubled);
        refused.keySet().retainAll(PortWatch.newlyRefused(troubled, before.refusedPorts()));
        if (!refused.isEmpty()) {
            throw new RefusedException("A port refuses its settings:" + PortWatch.list(refused));
        }
        // Payara reports a good start also if it cannot load the adapter or an application.
        Map<String, PortState> gone = watch.gone(troubled);
        gone.keySet().retainAll(withABean);
        if (!gone.isEmpty()) {
            throw new RefusedException("The server has not started the application of these ports. Its log has the "
                    + "cause." + PortWatch.list(gone));
        }
    }

    /** Returns the error with which the installation ends. */
    private RefusedException goBack(InstallRecord record, InstallRecord begun, List<ServerObject> wayBack, Work failed,
            Exception failure) throws InterruptedException {
        String cause = failure instanceof RefusedException ? failure.getMessage() : failure.toString();
        if (record.installed().isEmpty()) {
            return new RefusedException(cause + "\nThe first installation is incomplete. Fix the cause, and run "
                    + "install again.");
        }
        say(cause);
        say("Going back");
        Release installed = record.installed().get();
        try {
            Map<String, PortState> troubled = restore(wayBack, begun, installed, failed.restart());
            // While a port is absent, the record stays open, so that the next installation restarts the server.
            if (troubled.values().stream().allMatch(PortState::isDeployed)) {
                retireNewPorts(begun, installed);
                finish(record.goneBack(failed.changedVariables()));
            }
            return new RefusedException("The installation has failed, and the server is back at its earlier set-up."
                    + (failed.changedVariables().isEmpty() ? "" : " It may have the new secrets.")
                    + (troubled.isEmpty() ? "" : " These ports do not work:" + PortWatch.list(troubled)));
        } catch (RefusedException | IOException alsoFailed) {
            return new RefusedException("The way back has failed too: " + alsoFailed.getMessage()
                    + "\nFix the cause. Then run install again, or install --previous.");
        }
    }

    /** Returns the ports that do not work afterwards. */
    private Map<String, PortState> restore(List<ServerObject> wayBack, InstallRecord begun, Release installed,
            boolean mustRestart) throws IOException, InterruptedException, RefusedException {
        Set<String> awaited = before.unseen().isEmpty() ? before.deployedPorts() : installed.ports();
        // Each difference goes back, so the record only has to say which objects and files to expect.
        Comparison comparison = new Comparison(wayBack, begun, driver.read(known(begun, installed)), Rules.FORCE,
                new Checksums());
        boolean restart = mustRestart || !driver.isRunning()
                || comparison.changes().stream().map(driver::interruption).anyMatch(Interruption.RESTART::equals);
        try {
            // A port that had refused its earlier settings would refuse them again.
            change(new Work(comparison.changes(), comparison.objects(), Map.of(), Set.of(), restart),
                    before.deployedPorts());
        } catch (RefusedException refused) {
            if (restart) {
                throw refused;
            }
            // A running Liberty can repeat a failed release's error for the good archive.
            say(refused.getMessage());
            say("Going back with a restart");
            return restore(wayBack, begun, installed, true);
        }
        // Any port may still show its refusal of the failed change.
        return watch.await(awaited, awaited);
    }

    /** The console would miss a port that only the failed installation has brought. */
    private void retireNewPorts(InstallRecord begun, Release installed)
            throws IOException, InterruptedException, RefusedException {
        Set<String> brought = begun.unfinished().stream().flatMap(release -> release.ports().stream())
                .filter(port -> !installed.ports().contains(port) && !before.ports().containsKey(port))
                .collect(Collectors.toSet());
        for (Map.Entry<String, PortState> port : watch.console().ports().entrySet()) {
            if (brought.contains(port.getKey()) && !port.getValue().isDeployed()) {
                watch.console().retire(port.getKey());
            }
        }
    }

    /** A file that stays because somebody has deployed it by hand must outlast the change of its object. */
    private Work withCopies(Work work) throws IOException {
        List<ServerObject> objects = directory.keep(work.objects(), checksums);
        Map<ServerObject.Id, ServerObject> copies = Comparison.byId(objects);
        return new Work(work.changes().stream().map(change -> new Change(change.before(),
                change.after().map(object -> copies.get(object.id())), change.filesChanged())).toList(), objects,
                work.variables(), work.changedVariables(), work.restart());
    }

    private static List<ServerObject> withKnownFiles(List<ServerObject> objects, Release installed) {
        Map<ServerObject.Id, ServerObject> recorded = Comparison.byId(installed.objects());
        return objects.stream().map(object -> object.files().isEmpty()
                ? object.withFiles(recorded.getOrDefault(object.id(), object).files()) : object).toList();
    }

    private void finish(InstallRecord record) throws IOException {
        directory.write(record);
        directory.deleteCopiesUnknownTo(record);
    }

    private void say(String line) {
        watch.progress().accept(line);
    }
}
