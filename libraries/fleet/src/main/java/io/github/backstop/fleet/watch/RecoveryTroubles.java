// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static io.github.backstop.platform.recovery.AwaitedResource.DATABASE;
import static io.github.backstop.platform.recovery.AwaitedResource.NODE_ID;
import static io.github.backstop.platform.recovery.AwaitedResource.QUEUE_MANAGER;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.watch.Trouble.Kind;
import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.platform.recovery.Orphans;
import io.github.backstop.platform.recovery.Orphans.Listing;
import io.github.backstop.port.status.PortStatus.Wait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@link Troubles} of this server's transaction recovery. Each server reports its own, because it may have no port
 * through which others could see them.
 */
record RecoveryTroubles(FleetView view, Ports ports, ServerRun run, Map<Trouble.Key, Alert> reported) {
    private static final String LOCKED = "branches may remain, and keep their messages and rows locked. ";

    /** The present ones come first, and overrule an end. */
    List<Trouble> seen() {
        // A restart can take the crash marker away, without which the adapter would not look.
        reportedHere(Kind.ORPHANED_BRANCHES).map(Trouble.Key::subject).forEach(subject -> ports.listOrphansAt(
                subject.substring(QUEUE_MANAGER.length(), subject.length() - on(view.self()).length())));
        return Stream.of(ports.awaitedByRecovery().stream().map(this::waiting),
                reportedHere(Kind.RECOVERY_WAITING).filter(this::hasGoneOn).map(this::goneOn),
                ports.orphans().stream().flatMap(orphans -> of(orphans).stream())).flatMap(some -> some)
                .map(trouble -> trouble.seenBy(Witnesses.named(run.id()))).toList();
    }

    static Optional<Trouble> unwatched(Trouble.Key key, FleetView view) {
        return view.servers().stream().anyMatch(server -> key.subject().endsWith(on(server.name()))) ? Optional.empty()
                : Optional.of(unwatched(key, "that server is no longer listed"));
    }

    private static Trouble unwatched(Trouble.Key key, String reason) {
        // A container that replaces the server has another name, and may have recovered everything.
        String prepared = key.kind() == Kind.RECOVERY_WAITING
                ? "Unless a server has since recovered with its transaction log and the old node id, prepared "
                : "Prepared ";
        return Trouble.end(key, "Recovery's trouble with " + key.subject() + " is no longer watched, because " + reason
                + ". " + prepared + LOCKED + settle(key));
    }

    /** Recovery also goes on when somebody gives the wait up, which cures nothing. */
    private Trouble goneOn(Trouble.Key key) {
        String subject = key.subject();
        String news = "Recovery no longer waits for " + subject + ".";
        if (subject.startsWith(NODE_ID) && sawInThisRun(reported.get(key))) {
            // its cure takes a restart
            return Trouble.end(key, news + " The wait was given up, so prepared " + LOCKED + settle(key));
        }
        if (Stream.of(NODE_ID, DATABASE, QUEUE_MANAGER).anyMatch(subject::startsWith)) {
            return Trouble.end(key, news + " If somebody ended the wait by deleting its file, prepared " + LOCKED
                    + settle(key));
        }
        return Trouble.end(key, news);
    }

    private static String settle(Trouble.Key key) {
        if (key.subject().startsWith(NODE_ID)) {
            return "Settle them before any server starts with that id. If a server with that id runs, leave its "
                    + "branches alone.";
        }
        return "Settle them before that server's next start.";
    }

    private Trouble waiting(AwaitedResource resource) {
        return new Trouble(new Trouble.Key(Kind.RECOVERY_WAITING, resource.name() + on(view.self())), true, "",
                "On server " + view.self() + ", " + Sentences.join(resource.summary(), resource.remedy())
                        + ". Messages of its unfinished transactions stay locked meanwhile.", resource.outline(), 0);
    }

    /** A wait also vanishes with its adapter, and after a restart recovery may not have come to it yet. */
    private boolean hasGoneOn(Trouble.Key key) {
        boolean namesakeMayWait = hasNamesake() && view.ports().stream().flatMap(port -> port.conditions().stream())
                .anyMatch(share -> share.condition().status().awaits(Wait.RECOVERY));
        boolean waitsForTheNext = sawInThisRun(reported.get(key)) && !ports.awaitedByRecovery().isEmpty();
        return !namesakeMayWait && (waitsForTheNext || !run.recovering().getAsBoolean());
    }

    private Optional<Trouble> of(Orphans orphans) {
        Trouble.Key key =
                new Trouble.Key(Kind.ORPHANED_BRANCHES, QUEUE_MANAGER + orphans.queueManager() + on(view.self()));
        Alert alert = reported.getOrDefault(key, Alert.NONE);
        if (orphans.needOperator()) {
            return Optional.of(new Trouble(key, true, "", orphans.text(view.self()), "", 0)
                    .advising(orphans.listing().name()));
        } else if (hasNamesake() && !sawInThisRun(alert)) {
            return Optional.empty(); // a server lists only its own branches
        } else if (orphans.listing() == Listing.GIVEN_UP) {
            return alert.actions().contains(Listing.FOUND.name()) ? Optional.empty()
                    : Optional.of(unwatched(key, "its crash marker was deleted"));
        }
        boolean restarted = !alert.witnesses().names().equals(Set.of(run.id()));
        String advice = restarted ? " That server has restarted, which rolls such branches back, so committed work "
                + "may have been repeated. Check the application's data for duplicates." : "";
        return Optional.of(Trouble.end(key, "Queue manager " + orphans.queueManager() + " now lists no branch that "
                + "recovery on server " + view.self() + " has left." + advice));
    }

    private boolean sawInThisRun(Alert alert) {
        return alert.witnesses().names().contains(run.id());
    }

    private boolean hasNamesake() {
        return view.servers().stream().filter(one -> one.answers() && one.name().equals(view.self())).count() > 1;
    }

    private Stream<Trouble.Key> reportedHere(Kind kind) {
        return reported.keySet().stream().filter(key -> key.kind() == kind && key.subject().endsWith(on(view.self())));
    }

    private static String on(String server) {
        return " on " + server;
    }
}
