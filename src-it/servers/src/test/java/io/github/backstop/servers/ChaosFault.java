// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.ChaosNetwork.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** What goes wrong, and whether it happens before an XA call reaches the queue manager or before its reply returns. */
record ChaosFault(Kind kind, Step step, boolean reply) {
    enum Kind {
        CUT, CUT_ALL, SILENCE, QUEUE_MANAGER_SIGTERM, QUEUE_MANAGER_KILL, REDEPLOY, SERVER_KILL,
        /** The queue manager dies, and so does the server before it could repeat the commit. */
        BOTH_KILLED,
        /** A bean halts the server, which starts again while the queue manager is down. */
        SERVER_KILL_AND_OUTAGE,
        DATABASE_RESTART, REPLY_QUEUE_FULL, SERVER_SIGTERM, ADAPTER_RESTART,
        /** A service that a third of the inputs need answers 503. */
        PARTIAL_OUTAGE,
        /** A service that every input needs answers with a page that the bean cannot parse. */
        MAINTENANCE_PAGE,
        /** That service refuses connections, while a sender keeps the input queues full. */
        INPUT_QUEUE_FULL,
        /** By the server's own command. */
        SERVER_STOP,
        /** An immediate shutdown, where DATABASE_RESTART is a fast one. */
        DATABASE_CRASH,
        /** The server dies while the outcomes of its transactions wait for the database. */
        DATABASE_RESTART_AND_SERVER_KILL,
        /** The server and the database die together, and the server starts first. */
        POWER_LOSS,
        /** Payara is killed. A second database stays down beyond its time limit, and through an orderly restart. */
        LONG_RECOVERY_WAIT
    }

    /**
     * A cut on either side of every step, the other faults at commit, then random ones up to {@code count}. Ports that
     * count get no fault of the service, because one that hits few messages takes them to the threshold.
     */
    static List<ChaosFault> plan(String server, ChaosPorts ports, int count, long seed) {
        Random random = new Random(seed);
        List<ChaosFault> plan = new ArrayList<>();
        for (Step step : Step.OF_A_TRANSACTION) {
            plan.add(new ChaosFault(Kind.CUT, step, false));
            plan.add(new ChaosFault(Kind.CUT, step, true));
        }
        Stream.of(Kind.values())
                .filter(kind -> kind != Kind.CUT && kind != Kind.SERVER_KILL && kind != Kind.SERVER_STOP
                        && kind != Kind.DATABASE_CRASH && kind != Kind.DATABASE_RESTART_AND_SERVER_KILL
                        && kind != Kind.POWER_LOSS && kind != Kind.LONG_RECOVERY_WAIT)
                .map(kind -> new ChaosFault(kind, Step.COMMIT, false))
                .filter(fault -> ports.isTimed() || !fault.breaksService())
                // only Backstop's consumer lets others pass a message that waits
                .filter(fault -> !ports.isWrapped() || fault.kind() != Kind.PARTIAL_OUTAGE).forEach(plan::add);
        for (int i = 0; i < (count + 50) / 100; i++) { // few, because a server takes long to start
            plan.add(new ChaosFault(Kind.SERVER_KILL, i % 2 == 0 ? Step.PREPARE : Step.COMMIT, true));
            plan.add(new ChaosFault(i % 2 == 0 ? Kind.SERVER_STOP : Kind.SERVER_SIGTERM, Step.PREPARE, true));
            plan.add(new ChaosFault(Kind.DATABASE_CRASH, Step.COMMIT, false));
            plan.add(new ChaosFault(Kind.DATABASE_RESTART_AND_SERVER_KILL, Step.COMMIT, false));
            plan.add(new ChaosFault(Kind.POWER_LOSS, Step.COMMIT, false));
            if (server.startsWith("payara")) {
                plan.add(new ChaosFault(Kind.LONG_RECOVERY_WAIT, Step.COMMIT, false));
            }
        }
        List<Kind> kinds = new ArrayList<>(Collections.nCopies(30, Kind.CUT));
        kinds.addAll(Collections.nCopies(5, Kind.CUT_ALL));
        kinds.addAll(Collections.nCopies(2, Kind.QUEUE_MANAGER_KILL));
        kinds.addAll(List.of(Kind.SILENCE, Kind.QUEUE_MANAGER_SIGTERM, Kind.REDEPLOY, Kind.DATABASE_RESTART,
                Kind.REPLY_QUEUE_FULL));
        List<Step> steps = new ArrayList<>(Step.OF_A_TRANSACTION);
        steps.addAll(List.of(Step.PREPARE, Step.COMMIT, Step.COMMIT));
        while (plan.size() < count) {
            plan.add(new ChaosFault(kinds.get(random.nextInt(kinds.size())), steps.get(random.nextInt(steps.size())),
                    random.nextBoolean()));
        }
        Collections.shuffle(plan, random);
        return plan;
    }

    /** Each way in which the database stops, alone and with a kill of the server. */
    static List<ChaosFault> ofDatabase() {
        return Stream.of(Kind.values()).map(kind -> new ChaosFault(kind, Step.COMMIT, false))
                .filter(ChaosFault::stopsDatabase).toList();
    }

    /**
     * Ends the plan with the database's faults. Derby needs a restart last: it keeps a branch that a killed server had
     * ended and not yet prepared.
     */
    static List<ChaosFault> endingAtDatabase(List<ChaosFault> plan) {
        List<ChaosFault> changed = new ArrayList<>(plan);
        ofDatabase().forEach(changed::remove);
        changed.addAll(ofDatabase());
        return changed;
    }

    /** Leaves out each fault after the first that restarts the server, because a start takes long. */
    static List<ChaosFault> withOneRestart(List<ChaosFault> plan) {
        List<ChaosFault> shorter = new ArrayList<>(plan);
        shorter.removeAll(plan.stream().filter(ChaosFault::restartsServer).skip(1).toList());
        return shorter;
    }

    /** Just these faults, in this order. Each is a kind, at commit or at the step after a colon. */
    static List<ChaosFault> named(String faults) {
        return Stream.of(faults.split(",")).map(fault -> fault.split(":")).map(fault -> new ChaosFault(
                Kind.valueOf(fault[0]), fault.length > 1 ? Step.valueOf(fault[1]) : Step.COMMIT, false)).toList();
    }

    boolean breaksConnection() {
        return kind == Kind.CUT || kind == Kind.CUT_ALL || kind == Kind.SILENCE;
    }

    /** Whether a transaction can outlive its connection to the queue manager. */
    boolean abandonsTransactions() {
        return !breaksService() && !isCommand() && kind != Kind.REPLY_QUEUE_FULL && kind != Kind.SERVER_SIGTERM
                && kind != Kind.DATABASE_RESTART && kind != Kind.DATABASE_CRASH;
    }

    boolean breaksService() {
        return kind == Kind.PARTIAL_OUTAGE || kind == Kind.MAINTENANCE_PAGE || kind == Kind.INPUT_QUEUE_FULL;
    }

    boolean needsSecondDatabase() {
        return kind == Kind.LONG_RECOVERY_WAIT;
    }

    boolean stopsDatabase() {
        return kind == Kind.DATABASE_RESTART || kind == Kind.DATABASE_CRASH
                || kind == Kind.DATABASE_RESTART_AND_SERVER_KILL || kind == Kind.POWER_LOSS;
    }

    private boolean restartsServer() {
        return switch (kind) {
            case SERVER_KILL, SERVER_KILL_AND_OUTAGE, SERVER_SIGTERM, SERVER_STOP, BOTH_KILLED,
                    DATABASE_RESTART_AND_SERVER_KILL, POWER_LOSS, LONG_RECOVERY_WAIT -> true;
            default -> false;
        };
    }

    /** Whether an administrator ends the beans, which takes longer than an XA call can be held. */
    boolean isCommand() {
        return kind == Kind.REDEPLOY || kind == Kind.ADAPTER_RESTART || kind == Kind.SERVER_STOP;
    }

    @Override
    public String toString() {
        return isCommand() || stopsDatabase() || breaksService() || needsSecondDatabase() ? kind.name()
                : kind + " at " + step + (reply ? " reply" : " request");
    }
}
