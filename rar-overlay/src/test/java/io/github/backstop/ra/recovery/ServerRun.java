// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.ra.recovery.Branch.Status;
import io.github.backstop.ra.recovery.Deployment.Link;
import io.github.backstop.ra.recovery.FaultSearch.Start;
import io.github.backstop.ra.recovery.FaultSearch.World;
import io.github.backstop.ra.recovery.Resource.Health;
import io.github.backstop.ra.recovery.Resource.Kind;
import io.github.backstop.ra.recovery.Transaction.Stage;
import jakarta.jms.JMSException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;

/** One process of the server, with the faults that it meets and the promises that must hold meanwhile. */
final class ServerRun {
    /** Longer than a completer watches for a late prepare. */
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST = PAUSE.multipliedBy(20);

    /** After its repair, the completers have until the end of the next pause to save what they hold. */
    enum DiskHealth { WRITABLE, UNWRITABLE, JUST_REPAIRED }

    final Choices choices;
    final List<Resource> resources = new ArrayList<>();
    final List<Transaction> transactions = new ArrayList<>();
    final TransactionManager manager;
    DiskHealth diskHealth = DiskHealth.WRITABLE;

    private final FaultSearch search;
    private final VirtualJvm jvm = new VirtualJvm(this);
    private final List<String> history;
    private int faults;
    /** Where the first transaction or the recovery stands while the second transaction runs. */
    private String position = "";
    private boolean secondRuns;

    ServerRun(FaultSearch search, Start start, Choices choices, Function<ServerRun, TransactionManager> server) {
        this.search = search;
        this.choices = choices;
        history = new ArrayList<>(start.history());
        faults = start.faults();
        start.world().resources().forEach(state -> resources.add(new Resource(resources.size() + 1, state, this)));
        start.world().transactions()
                .forEach(state -> transactions.add(new Transaction(transactions.size() + 1, state, this)));
        manager = server.apply(this);
        jvm.properties.setProperty(manager.directoryProperty(), search.disk.root.toString());
    }

    /** The first process runs the first transaction, and each later one recovers. The second can be in any of them. */
    void play() {
        search.deployment.start(resources.stream().filter(one -> one.kind == Kind.QUEUE_MANAGER)
                .map(one -> one.name).toList());
        try {
            if (faults > 0) {
                manager.recover();
            }
            while (first().stage != Stage.OVER) {
                first().advance();
            }
            boolean secondWasOver;
            do {
                comeToRest();
                requireOneOutcome();
                secondWasOver = second().stage == Stage.OVER;
                step("when all is done");
            } while (!secondWasOver && second().stage != Stage.NOT_BEGUN);
        } catch (VirtualJvm.Unwind stopped) {
            // the search has noted the next start, or knows the rest
        }
    }

    private void comeToRest() {
        while (second().isLive() || !faulty().isEmpty() || manager.willRetry() || search.disk.hasDecisions()
                || !pending().isEmpty() || diskHealth != DiskHealth.WRITABLE) {
            step("while idle");
            if (second().isLive()) {
                advanceSecond();
            } else {
                pause();
                if (manager.willRetry()) {
                    manager.recover();
                }
            }
        }
    }

    Transaction first() {
        return transactions.get(0);
    }

    Transaction second() {
        return transactions.get(1);
    }

    void asSecond(Runnable action) {
        secondRuns = true;
        action.run();
        secondRuns = false;
    }

    void completeSecond() {
        while (second().stage != Stage.OVER) {
            advanceSecond();
        }
    }

    private void advanceSecond() {
        note(second() + " goes on from " + second().stage + " " + position);
        asSecond(second()::advance);
    }

    boolean isRecoveryConnecting() {
        return manager.collecting && !secondRuns;
    }

    Resource resource(String name) {
        return resources.stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
    }

    Optional<Link> connect(Resource resource) {
        try {
            return Optional.of(switch (resource.kind) {
                case QUEUE_MANAGER -> search.deployment.queueManager(resource.name);
                case DATABASE -> search.deployment.database(resource.name);
                case BROKER -> {
                    Resource.Connection connection = resource.connect();
                    yield new Link(connection, connection::close);
                }
            });
        } catch (JMSException | SQLException | XAException unreachable) {
            return Optional.empty();
        }
    }

    void note(String event) {
        history.add(event);
    }

    /** Returns whether this fault of the resource happens now. It can hold up the recovery of the other one too. */
    boolean outage(Resource resource, String event) {
        return (first().isOfEarlierRun || faults < search.outagesBeforeARestart())
                && fault(manager.recovering ? isOpen() : resource.isOpen(), event);
    }

    /** Returns whether the decision that is being saved meets a full disk. */
    boolean isDiskUnwritable() {
        if (diskHealth == DiskHealth.WRITABLE && fault(isOpen(), "the disk is unwritable")) {
            diskHealth = DiskHealth.UNWRITABLE;
        }
        return diskHealth == DiskHealth.UNWRITABLE;
    }

    /** Nothing can keep a decision that is only in memory, so the log tells the operator not to restart. */
    boolean mayRestart() {
        return diskHealth == DiskHealth.WRITABLE;
    }

    private boolean isOpen() {
        return resources.stream().anyMatch(Resource::isOpen);
    }

    private boolean hasFaultsLeft(boolean meetsOpenBranch) {
        return faults < search.depth && (meetsOpenBranch || faults < search.faultsAnywhere());
    }

    boolean fault(boolean meetsOpenBranch, String event) {
        if (!hasFaultsLeft(meetsOpenBranch) || !choices.maybe()) {
            return false;
        }
        faults++;
        note(event);
        return true;
    }

    /** A kill runs no code, so this process can note what it would leave, and go on. */
    void mayBeKilled(String when) {
        if (mayRestart() && hasFaultsLeft(isOpen()) && choices.isNew()) {
            search.add(new Start(world(Resource::wasInUse), faults + 1,
                    Stream.concat(history.stream(), Stream.of("kill " + when)).toList()));
        }
    }

    /** A moment between the server's calls, at which the second transaction can begin. */
    void step(String when) {
        step(when, stage -> stage == Stage.NOT_BEGUN);
    }

    /**
     * A step at which it can also prepare and end. Both transactions run the same code, so a few such steps show each
     * call of one beside each stage of the other.
     */
    void longStep(String when) {
        step(when, stage -> stage != Stage.OVER);
    }

    private void step(String when, Predicate<Stage> secondMayLeave) {
        if (secondRuns) {
            visit(when + ", " + position);
            return;
        }
        position = when;
        visit(when);
        boolean admitted = manager.admits() && (first().isOfEarlierRun || !search.secondAwaitsRestart);
        while (admitted && secondMayLeave.test(second().stage) && choices.maybe()) {
            advanceSecond();
            visit(when);
        }
    }

    /** The process goes no further if another has been in the same state. */
    private void visit(String when) {
        if (choices.isNew() && search.hasSeen(this, when, faults)) {
            throw new VirtualJvm.Unwind();
        }
        mayEnd(when);
    }

    private void mayEnd(String when) {
        mayBeKilled(when);
        if (mayRestart() && fault(isOpen(), "orderly restart " + when)) {
            restart();
        }
    }

    void restart() {
        search.deployment.stop();
        jvm.hooks.forEach(Runnable::run);
        search.add(new Start(world(one -> (one.mayWait && manager.recovering)
                || one.branches.stream().anyMatch(Branch::isUndecided)), faults, history));
        throw new VirtualJvm.Unwind();
    }

    private World world(Predicate<Resource> mayWait) {
        return new World(resources.stream().map(one -> one.state(mayWait.test(one))).toList(),
                transactions.stream().map(Transaction::state).toList(), search.disk.read());
    }

    void completersMayOvertake() {
        if (search.disk.hasDecisions() && choices.maybe()) {
            note("the completers overtake recovery");
            jvm.runThreads();
        }
    }

    void recoveryWaits() {
        note("recovery waits");
        List<String> awaited = jvm.awaited();
        if (resources.stream().noneMatch(one -> one.mayWait && isIn(awaited, one))) {
            throw violation(awaited.isEmpty() ? "the wait is not shown" : "recovery waits without a reason");
        }
        manager.waited();
        if (manager.admits()) {
            longStep("while recovery waits");
        }
        pause();
    }

    /** Time passes, and then one fault ends. */
    private void pause() {
        jvm.uptime = jvm.uptime.plus(PAUSE);
        if (jvm.uptime.compareTo(LONGEST) > 0) {
            throw violation("it does not come to rest");
        }
        jvm.runThreads();
        if (diskHealth == DiskHealth.JUST_REPAIRED) {
            diskHealth = DiskHealth.WRITABLE;
        }
        requireDoubtShown();
        mayEnd("after a while");
        List<Resource> faulty = faulty();
        if (diskHealth == DiskHealth.UNWRITABLE && (faulty.isEmpty() || choices.maybe())) {
            note("the disk is repaired");
            diskHealth = DiskHealth.JUST_REPAIRED;
        } else if (!faulty.isEmpty()) {
            faulty.get(choices.among(faulty.size())).heal();
        }
    }

    private List<Resource> faulty() {
        return resources.stream().filter(one -> one.health != Health.UP).toList();
    }

    /** Nobody can list the branches of a resource that is down, so there the unfinished recovery stands for them. */
    private void requireDoubtShown() {
        if (choices.isNew() && !manager.willRetry() && jvm.awaited().isEmpty()) {
            for (Resource resource : resources) {
                if (resource.branches.stream().filter(branch -> branch.status == Status.PREPARED).count()
                        > pending().stream().filter(text -> text.contains(resource.name)).count()) {
                    throw violation(resource.name + " is in doubt, and nothing shows it");
                }
            }
        }
    }

    private List<String> pending() {
        return jvm.beans.values().stream().flatMap(bean -> search.deployment.pending(bean).stream()).toList();
    }

    private void requireOneOutcome() {
        for (Transaction transaction : transactions) {
            List<Status> outcomes = transaction.branches.stream().map(one -> one.status).distinct().toList();
            if (outcomes.size() > 1 || transaction.branches.stream().anyMatch(Branch::isOpen)) {
                throw violation("the branches of " + transaction + " end as " + outcomes);
            }
        }
        if (!jvm.awaited().isEmpty()) {
            throw violation("a wait is still shown");
        }
    }

    private static boolean isIn(List<String> shown, Resource resource) {
        return shown.stream().anyMatch(text -> text.contains(resource.name));
    }

    Error violation(String what) {
        String text = what + ", after: " + String.join("; ", history);
        return search.looksFor(text) ? new AssertionError(text) : new VirtualJvm.Unwind();
    }
}
