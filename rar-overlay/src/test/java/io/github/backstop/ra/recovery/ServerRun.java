// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.ra.recovery.Deployment.Link;
import io.github.backstop.ra.recovery.FaultSearch.Start;
import io.github.backstop.ra.recovery.FaultSearch.World;
import io.github.backstop.ra.recovery.Resource.Branch;
import io.github.backstop.ra.recovery.Resource.Health;
import io.github.backstop.ra.recovery.Resource.Kind;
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
    /** A further fault is played only while it can change an outcome. The others would take most of the time. */
    private static final int FAULTS_ANYWHERE = 3;

    final Choices choices;
    final List<Resource> resources = new ArrayList<>();
    final TransactionManager manager;

    private final FaultSearch search;
    private final VirtualJvm jvm = new VirtualJvm(this);
    private final List<String> history;
    private int faults;

    ServerRun(FaultSearch search, Start start, Choices choices, Function<ServerRun, TransactionManager> server) {
        this.search = search;
        this.choices = choices;
        history = new ArrayList<>(start.history());
        faults = start.faults();
        start.world().resources().forEach(state -> resources.add(new Resource(resources.size() + 1, state, this)));
        manager = server.apply(this);
        jvm.properties.setProperty(manager.directoryProperty(), search.disk.root.toString());
    }

    /** The first process runs the transaction, and each later one recovers. */
    void play() {
        search.deployment.start(resources.stream().filter(one -> one.kind == Kind.QUEUE_MANAGER)
                .map(one -> one.name).toList());
        try {
            if (faults == 0) {
                manager.transact();
            } else {
                manager.recover();
            }
            while (!faulty().isEmpty() || manager.willRetry() || search.disk.hasDecisions() || !pending().isEmpty()) {
                step("while idle");
                pause();
                if (manager.willRetry()) {
                    manager.recover();
                }
            }
            requireOneOutcome();
            step("when all is done");
        } catch (VirtualJvm.Unwind stopped) {
            // the search has noted the next start, or knows the rest
        }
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
        return fault(manager.recovering ? isOpen() : resource.isOpen(), event);
    }

    private boolean isOpen() {
        return resources.stream().anyMatch(Resource::isOpen);
    }

    private boolean hasFaultsLeft(boolean meetsOpenBranch) {
        return faults < search.depth && (meetsOpenBranch || faults < FAULTS_ANYWHERE);
    }

    private boolean fault(boolean meetsOpenBranch, String event) {
        if (!hasFaultsLeft(meetsOpenBranch) || !choices.maybe()) {
            return false;
        }
        faults++;
        note(event);
        return true;
    }

    /** A kill runs no code, so this process can note what it would leave, and go on. */
    void mayBeKilled(String when) {
        if (hasFaultsLeft(isOpen()) && choices.isNew()) {
            search.add(new Start(world(one -> one.mayWait || one.askedToPrepare), faults + 1,
                    Stream.concat(history.stream(), Stream.of("kill " + when)).toList()));
        }
    }

    /** A moment between the server's calls. The process goes no further if another has been in the same state. */
    void step(String when) {
        if (choices.isNew() && search.hasSeen(this, when, faults)) {
            throw new VirtualJvm.Unwind();
        }
        mayEnd(when);
    }

    private void mayEnd(String when) {
        mayBeKilled(when);
        if (fault(isOpen(), "orderly restart " + when)) {
            search.deployment.stop();
            jvm.hooks.forEach(Runnable::run);
            search.add(new Start(world(one -> (one.mayWait && manager.recovering)
                    || (one.askedToPrepare && !one.toldOutcome)), faults, history));
            throw new VirtualJvm.Unwind();
        }
    }

    private World world(Predicate<Resource> mayWait) {
        return new World(resources.stream().map(one -> one.state(manager.needsGate() && mayWait.test(one))).toList(),
                search.disk.read());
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
        pause();
    }

    /** Time passes, and then one fault ends. */
    private void pause() {
        jvm.uptime = jvm.uptime.plus(PAUSE);
        if (jvm.uptime.compareTo(LONGEST) > 0) {
            throw violation("it does not come to rest");
        }
        jvm.runThreads();
        requireDoubtShown();
        mayEnd("after a while");
        List<Resource> faulty = faulty();
        if (!faulty.isEmpty()) {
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
                if (resource.branch == Branch.PREPARED && !isIn(pending(), resource)) {
                    throw violation(resource.name + " is in doubt, and nothing shows it");
                }
            }
        }
    }

    private List<String> pending() {
        return jvm.beans.values().stream().flatMap(bean -> search.deployment.pending(bean).stream()).toList();
    }

    private void requireOneOutcome() {
        List<Branch> outcomes = resources.stream().map(one -> one.branch).distinct().toList();
        if (!outcomes.equals(List.of(Branch.COMMITTED)) && !outcomes.equals(List.of(Branch.ABSENT))) {
            throw violation("the branches end as " + outcomes);
        }
        if (!jvm.awaited().isEmpty()) {
            throw violation("a wait is still shown");
        }
    }

    private static boolean isIn(List<String> shown, Resource resource) {
        return shown.stream().anyMatch(text -> text.contains(resource.name));
    }

    AssertionError violation(String what) {
        return new AssertionError(what + ", after: " + String.join("; ", history));
    }
}
