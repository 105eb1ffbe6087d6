// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.connector.KeepAliveRace;
import io.github.backstop.platform.PayaraResync.Progress;
import io.github.backstop.platform.ServerRecovery;
import io.github.backstop.platform.recovery.CrashMarker;
import io.github.backstop.platform.recovery.Orphans;
import io.github.backstop.platform.recovery.Orphans.Listing;
import io.github.backstop.platform.recovery.OrphansMXBean;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.Rule;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * Reports the branches that Payara's recovery has left prepared at a queue manager with a crash marker. Payara has
 * forgotten their outcome, and its next start would roll them back. This class never ends one. Thread-safe.
 */
final class OrphanedBranches implements OrphansMXBean {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The first look can come before any port has connected. */
    private static final int FAILURES_BEFORE_WARNING = 2;

    private final ServerRecovery recovery;
    private final CrashRecoveryGate gate;
    private final Routes routes;
    private final DecisionStore store;
    private final List<CrashMarker> unverified;
    private final Set<BranchId> logged = ConcurrentHashMap.newKeySet();
    private final Map<Path, Integer> failures = new ConcurrentHashMap<>();
    private final Map<Path, Listing> listings = new ConcurrentHashMap<>();
    private volatile Progress progress = Progress.NOT_BEGUN;
    private volatile long nextLook = System.nanoTime();

    OrphanedBranches(ServerRecovery recovery, CrashRecoveryGate gate, Routes routes, DecisionStore store) {
        this.recovery = recovery;
        this.gate = gate;
        this.routes = routes;
        this.store = store;
        unverified = new CopyOnWriteArrayList<>(gate.takeForVerification());
    }

    @Override
    public String getListings() {
        return Orphans.write(listings.entrySet().stream()
                .map(listing -> new Orphans(CrashMarkers.queueManager(listing.getKey()), listing.getValue())));
    }

    @Override
    public synchronized void include(String queueManager) {
        gate.markerOf(queueManager)
                .filter(marker -> !unverified.contains(marker) && !listings.containsKey(marker.file()))
                .ifPresent(unverified::add);
    }

    boolean isDue() {
        return System.nanoTime() - nextLook >= 0 && canLook();
    }

    private boolean canLook() {
        if (!unverified.isEmpty() && !isFinal(progress)) {
            Progress now = recovery.progress();
            if (isFinal(now)) {
                progress = now;
            }
        }
        return !unverified.isEmpty() && isFinal(progress);
    }

    private static boolean isFinal(Progress progress) {
        return progress == Progress.ENDED || progress == Progress.UNKNOWN;
    }

    /** Asks each queue manager that has not yet been seen without orphans, and logs what is new. */
    List<Finding> look() {
        if (!canLook()) {
            return List.of();
        }
        nextLook = System.nanoTime() + INTERVAL_NANOS;
        return unverified.stream().flatMap(marker -> look(marker).stream()).toList();
    }

    private Optional<Finding> look(CrashMarker marker) {
        if (progress == Progress.UNKNOWN) {
            return unreadable(marker, "this server does not show whether its recovery has ended");
        }
        List<String> reasons = new ArrayList<>();
        for (Routes.Target target : targets(marker)) {
            try (XAConnection connection = new MqConnections(target.settings()).xaConnection(target.qmid())) {
                if (gate.answersFor(marker.file(), target.settings(), MqConnections.queueManagerId(connection))) {
                    return listed(marker, orphansAt(KeepAliveRace.retry(connection::createXASession).getXAResource()));
                }
            } catch (JMSException | XAException | IOException | JMException | ReflectiveOperationException
                    | RuntimeException e) {
                reasons.add(XaErrors.describe(e));
            }
        }
        return unreadable(marker, reasons.stream().findFirst().orElse("no port or pool of this adapter leads to it"));
    }

    /** A queue manager that an operator has given up is asked only after something else has reached it. */
    private List<Routes.Target> targets(CrashMarker marker) {
        List<Routes.Target> all = routes.targets();
        List<Routes.Target> reached = all.stream().filter(target -> !target.qmid().isEmpty()
                && gate.answersFor(marker.file(), target.settings(), target.qmid())).toList();
        if (!reached.isEmpty() || !marker.awaitsRecovery()) {
            return reached;
        }
        return all.stream().map(Routes.Target::settings).distinct()
                .filter(settings -> gate.hasName(marker.file(), settings))
                .flatMap(settings -> members(settings).map(qmid -> new Routes.Target(settings, qmid))).toList();
    }

    private static Stream<String> members(ConnectionSettings settings) {
        return Stream.concat(Stream.of(""), settings.mayHaveMembers()
                ? new MqConnections(settings).alternativeQueueManagerIds().stream() : Stream.empty());
    }

    /** A live branch passes from its transaction to a decision and then ends, so the questions have that order. */
    private Set<BranchId> orphansAt(XAResource resource)
            throws XAException, IOException, JMException, ReflectiveOperationException {
        Set<BranchId> orphans = new HashSet<>();
        for (BranchId branch : BranchId.preparedAt(resource)) {
            if (recovery.hasForgotten(branch) && store.find(branch).isEmpty()
                    && !CompleterStatus.isDecidedByAnyCopy(branch)) {
                orphans.add(branch);
            }
        }
        if (!orphans.isEmpty()) {
            orphans.retainAll(BranchId.preparedAt(resource));
        }
        return orphans;
    }

    private Optional<Finding> listed(CrashMarker marker, Set<BranchId> orphans) {
        failures.remove(marker.file());
        note(marker, orphans.isEmpty() ? Listing.EMPTY : Listing.FOUND);
        if (orphans.isEmpty()) {
            marker.recovered();
            unverified.remove(marker);
            return Optional.empty();
        }
        Finding finding = Rule.ORPHANED_BRANCHES.of(subject(marker), "recovery after a crash has ended without these "
                + "prepared branches of this server. Their messages are locked, and a restart would roll them back, "
                + "which can repeat committed work: "
                + orphans.stream().map(BranchId::toString).sorted().collect(Collectors.joining(", ")),
                "before any restart, commit or back out each with rsvmqtrn, as the application's data requires. See "
                        + "docs/reference/transactions.md");
        if (logged.addAll(orphans)) {
            XaMessage.ORPHANED.log(finding.subject(), finding.text(), finding.remedy());
        }
        return Optional.of(finding);
    }

    private Optional<Finding> unreadable(CrashMarker marker, String reason) {
        if (!marker.awaitsRecovery()) {
            note(marker, Listing.GIVEN_UP);
            return Optional.empty();
        }
        Finding finding = Rule.ORPHANED_BRANCHES.of(subject(marker), "recovery after a crash may have left prepared "
                + "branches there, which a restart would roll back, and their list cannot be read: " + reason,
                "before any restart, make it reachable. Or settle this server's branches by hand, and delete "
                        + marker.file());
        if (failures.merge(marker.file(), 1, Integer::sum) == FAILURES_BEFORE_WARNING) {
            note(marker, Listing.UNREADABLE);
            XaMessage.ORPHANS_UNKNOWN.log(finding.subject(), finding.text(), finding.remedy());
        }
        return Optional.of(finding);
    }

    /** Only an empty list takes back what a list has shown. A check can look at the same time as the completer. */
    private void note(CrashMarker marker, Listing listing) {
        listings.merge(marker.file(), listing, (before, now) ->
                now != Listing.EMPTY && (before == Listing.EMPTY || before == Listing.FOUND) ? before : now);
    }

    private static String subject(CrashMarker marker) {
        return "queue manager " + CrashMarkers.queueManager(marker.file());
    }
}
