// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.jdbc.internal.Completion.State;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/** Shows what the completers hold, and the saved decisions that none of them holds. */
final class DatabaseTransactions implements DatabaseTransactionsMXBean {
    private static final Set<DecisionFiles> DIRECTORIES = ConcurrentHashMap.newKeySet();

    static {
        try {
            ManagementFactory.getPlatformMBeanServer().registerMBean(new DatabaseTransactions(),
                    new ObjectName("io.github.backstop:type=DatabaseTransactions,id=" + UUID.randomUUID()));
        } catch (JMException | RuntimeException | LinkageError e) {
            LogMessage.NO_MXBEAN.log(e);
        }
    }

    static void include(DecisionFiles files) {
        if (DIRECTORIES.add(files) && !unclaimed(files).isEmpty()) {
            // by then the server's other data sources have claimed theirs
            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(() -> unclaimed(files).stream()
                    .filter(one -> !one.database().isEmpty()).forEach(one ->
                            LogMessage.UNCLAIMED.log(one.database(), one.outcome(), one.xid(), one.lastFailure())));
        }
    }

    @Override
    public List<DatabaseBranch> getPendingBranches() {
        Stream<DatabaseBranch> decided = BranchCompleter.all()
                .flatMap(completer -> completer.in(State.PENDING).stream()).map(Completion::describe);
        return Stream.concat(decided, UndecidedBranches.overdueAt(System.nanoTime()))
                .sorted(Comparator.comparingLong(DatabaseBranch::ageSeconds).reversed()).toList();
    }

    @Override
    public List<DatabaseBranch> getUnclaimedDecisions() {
        return DIRECTORIES.stream().flatMap(files -> unclaimed(files).stream()).toList();
    }

    @Override
    public long getWatchedBranchCount() {
        return BranchCompleter.all().mapToLong(completer -> completer.in(State.WATCHED).size()).sum();
    }

    @Override
    public long getCompletedBranchCount() {
        return BranchCompleter.all().mapToLong(BranchCompleter::completed).sum();
    }

    @Override
    public void startScan(String database, String user) {
        TrialScans.find(database, user).ifPresent(TrialScan::start);
    }

    @Override
    public ScanResult awaitScan(String database, String user) {
        return TrialScans.find(database, user).map(TrialScan::await).orElse(null);
    }

    private static List<DatabaseBranch> unclaimed(DecisionFiles files) {
        List<DatabaseBranch> found = new ArrayList<>();
        List<Decision> readable = files.load((path, cause) -> found.add(DatabaseBranch.unreadable(path,
                path.equals(files.directory()) ? "UNKNOWN" : DecisionFiles.outcomeOf(path).name(), cause)));
        for (Decision saved : readable) {
            Path file = files.file(saved.branch(), saved.outcome());
            // the file is checked last, because its branch may have been finished since it was read
            if (BranchCompleter.all().noneMatch(completer -> completer.holds(saved.branch(), saved.outcome()))
                    && Files.exists(file)) {
                found.add(DatabaseBranch.of(saved, DecisionFiles.savedAt(file), "no data source with its name, address "
                        + "and user has been used. Restore that one, or finish the branch by hand and delete " + file));
            }
        }
        return found;
    }
}
