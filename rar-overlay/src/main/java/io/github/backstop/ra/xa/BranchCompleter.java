// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.common.FullHeap;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.KeepAliveRace;
import io.github.backstop.platform.PayaraRecovery;
import io.github.backstop.platform.ServerRecovery;
import io.github.backstop.port.check.Finding;
import io.github.backstop.ra.config.AdapterBean;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.ra.xa.Decision.Outcome;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * Carries out commits and rollbacks that the transaction manager decided and a broken connection interrupted. It never
 * touches a branch for which it holds no decision. See docs/design/transactions.md.
 *
 * <p>There is one for each class loader, because a transaction can outlive the adapter instance that began it.
 */
public final class BranchCompleter {
    private static final BranchCompleter SHARED = new BranchCompleter(HostServer.of(System.getProperties()));
    private static final long RETRY_SECONDS = 1;
    private static final long FIRST_ATTEMPT_SECONDS = 3;

    private final HostServer server;
    private final CrashRecoveryGate gate;
    private final DecisionStore store;
    private final CompleterStatus status;
    private final Routes routes = new Routes();
    private final UnpreparedBranches unprepared = new UnpreparedBranches();
    private final Attempts attempts = new Attempts();
    private final Semaphore wakeUp = new Semaphore(0);
    private final Map<BranchId, CountDownLatch> firstAttempts = new ConcurrentHashMap<>();
    /** Commits that the transaction manager was told to retry, with their QMIDs. */
    private final Map<BranchId, String> awaited = new ConcurrentHashMap<>();
    private volatile Optional<OrphanedBranches> orphans = Optional.empty();

    // guarded by this
    private final IdentityHashMap<AdapterBean, Optional<Path>> adapters = new IdentityHashMap<>();
    private boolean retrying;

    BranchCompleter(HostServer server) {
        this(server, CrashRecoveryGate.shared());
    }

    BranchCompleter(HostServer server, CrashRecoveryGate gate) {
        this.gate = gate;
        this.server = server;
        store = new DecisionStore(server.directory());
        status = new CompleterStatus(store);
    }

    /** Returns the completer of this copy of the adapter. */
    public static BranchCompleter shared() {
        return SHARED;
    }

    /** Resumes the saved decisions, and keeps at it until every adapter has stopped. */
    public synchronized void start(AdapterBean adapter) {
        if (adapters.containsKey(adapter)) {
            return;
        }
        if (adapters.isEmpty()) {
            status.register();
        }
        Optional<Path> directory = directoryOf(adapter);
        adapters.put(adapter, directory);
        directory.ifPresent(store::prefer);
        status.warnUnlessWritable();
        try {
            ConnectionSettings own = ConnectionSettings.of(adapter, null);
            RecoveryGuard.SHARED.inherit(own);
            offer(own);
        } catch (InvalidPropertyException e) {
            // the adapter reports it; ports and factories can have valid settings of their own
        }
        retryNow();
    }

    /** Looks for what the server's recovery leaves behind. Has no effect unless an adapter has started. */
    public synchronized void verify(ServerRecovery recovery) {
        if (!adapters.isEmpty() && !PayaraRecovery.isOff()) {
            orphans = orphans.or(() -> Optional.of(new OrphanedBranches(recovery, gate, routes, store)));
            orphans.ifPresent(status::register);
        }
    }

    /** Returns what that recovery has left, or may have left. After a crash, this asks the queue managers. */
    public List<Finding> orphanedBranches() {
        return orphans.map(OrphanedBranches::look).orElse(List.of());
    }

    private static Optional<Path> directoryOf(AdapterBean adapter) {
        String configured = Objects.requireNonNullElse(adapter.getStateDirectory(), "").strip();
        try {
            if (Path.of(configured).isAbsolute()) {
                return Optional.of(HostServer.decisionsIn(Path.of(configured)));
            }
        } catch (InvalidPathException e) {
            // reported below, like a relative path
        }
        if (!configured.isEmpty()) {
            XaMessage.NOT_WRITABLE.log(configured);
        }
        return Optional.empty();
    }

    /** Leaves the saved decisions to the next start. Has no effect on an adapter that was not started. */
    public synchronized void stop(AdapterBean adapter) {
        if (adapters.containsKey(adapter)) {
            adapters.remove(adapter).ifPresent(store::withdraw);
            if (adapters.isEmpty()) {
                status.unregister();
                if (!store.hasUnsaved()) {
                    gate.stop();
                }
                wakeUp.release();
            }
        }
    }

    /** Makes settings available for decisions saved before a restart. They are used only if one needs them. */
    public void offer(ConnectionSettings settings) {
        routes.reached(settings, "");
    }

    /** Notes how a port uses these settings: several queue managers deserve no warning if it reads them all. */
    public void usedByPort(ConnectionSettings settings, boolean readsAllMembers) {
        routes.usedByPort(settings, readsAllMembers);
    }

    CrashRecoveryGate gate() {
        return gate;
    }

    Routes routes() {
        return routes;
    }

    UnpreparedBranches unprepared() {
        return unprepared;
    }

    TransactionsMXBean status() {
        return status;
    }

    /** Returns whether the transaction manager may forget the branch. */
    boolean takeOver(Decision decision, XAException cause) {
        BranchId branch = decision.branch();
        if (decision.prepared()) {
            XaMessage.INTERRUPTED.log(decision.owner(), decision.outcome(), branch, decision.address(),
                    XaErrors.describe(cause));
        } else {
            XaMessage.UNPREPARED.log(decision.owner(), branch, decision.address(), XaErrors.describe(cause));
        }
        CountDownLatch attempted = new CountDownLatch(1);
        firstAttempts.put(branch, attempted);
        boolean saved = store.add(decision);
        try {
            retryNow();
            if (attempted.await(FIRST_ATTEMPT_SECONDS, TimeUnit.SECONDS) && !isPending(branch)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            firstAttempts.remove(branch);
        }
        if (server.retriesCommits() && decision.outcome() == Outcome.COMMIT) {
            // its log may be safer than this disk, in a database for example, so it must keep its record
            awaited.put(branch, decision.qmid());
            return false;
        }
        return saved;
    }

    /** Completed commits that recovery must still list: WildFly keeps its record until it has seen them. */
    List<BranchId> unacknowledged(String qmid) {
        return awaited.entrySet().stream().filter(entry -> entry.getValue().equals(qmid)).map(Map.Entry::getKey)
                .filter(branch -> !isPending(branch)).toList();
    }

    /** Notes that the transaction manager came back for a branch. Returns whether it is committed already. */
    boolean acknowledge(BranchId branch) {
        return awaited.remove(branch) != null && !isPending(branch);
    }

    /** Recovery rolls back whatever the manager has forgotten, which includes the commits taken over here. */
    boolean overrulesRollback(BranchId branch) throws XAException {
        try {
            Optional<Decision> commit = store.find(branch).filter(found -> found.outcome() == Outcome.COMMIT);
            commit.ifPresent(decision -> XaMessage.COMMIT_STANDS.log(decision.owner(), branch));
            return acknowledge(branch) || commit.isPresent();
        } catch (IOException e) {
            throw XaErrors.unavailable(e);
        }
    }

    private boolean isPending(BranchId branch) {
        try {
            return store.find(branch).isPresent();
        } catch (IOException unreadable) {
            return true;
        }
    }

    private synchronized void retryNow() {
        if (retrying) {
            wakeUp.release();
        } else {
            OwnThreads.create("Backstop branch completer", FullHeap.retrying(this::retry)).start();
            retrying = true;
        }
    }

    private synchronized boolean keepRetrying() {
        retrying = !adapters.isEmpty() || !firstAttempts.isEmpty() || store.hasUnsaved();
        return retrying;
    }

    private void retry() {
        while (keepRetrying()) {
            DecisionStore.Contents contents = store.scan();
            status.scanned(contents);
            contents.decisions().stream().collect(Collectors.groupingBy(Decision::qmid))
                    .forEach((qmid, decisions) -> attempts.startUnlessBusy(qmid, () -> complete(decisions)));
            orphans.filter(OrphanedBranches::isDue)
                    .ifPresent(due -> attempts.startUnlessBusy("orphaned branches", due::look));
            try {
                if (wakeUp.tryAcquire(RETRY_SECONDS, TimeUnit.SECONDS)) {
                    wakeUp.drainPermits();
                }
            } catch (InterruptedException e) {
                // only stop() ends this thread: the decisions would be left undone
            }
        }
    }

    private void complete(List<Decision> decisions) {
        try (XAConnection connection = routes.connect(decisions.get(0))) {
            XAResource resource = KeepAliveRace.retry(connection::createXASession).getXAResource();
            decisions.forEach(decision -> complete(decision, resource));
        } catch (JMSException | RuntimeException e) {
            decisions.stream().filter(decision -> isPending(decision.branch()))
                    .forEach(decision -> unreachable(decision, e));
        } finally {
            decisions.stream().map(decision -> firstAttempts.get(decision.branch())).filter(Objects::nonNull)
                    .forEach(CountDownLatch::countDown);
        }
    }

    private void unreachable(Decision decision, Exception cause) {
        Optional<String> reason = unprepared.reasonToGiveUp(decision);
        try {
            if (reason.isPresent()) {
                store.remove(decision.branch());
                XaMessage.GIVEN_UP.log(decision.owner(), decision.branch(), reason.get(), decision.qmid(),
                        decision.since());
            } else {
                status.failed(decision, cause);
            }
        } catch (IOException e) {
            status.failed(decision, e);
        }
    }

    private void complete(Decision decision, XAResource resource) {
        try {
            if (isPending(decision.branch()) && Completion.attempt(decision, resource)) {
                store.remove(decision.branch());
                status.completed(decision);
            }
        } catch (XAException | IOException e) {
            status.failed(decision, e);
        }
    }
}
