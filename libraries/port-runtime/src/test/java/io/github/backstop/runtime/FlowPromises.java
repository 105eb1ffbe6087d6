// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static io.github.backstop.runtime.GeneratedWorkload.RETRY_FOR;

import io.github.backstop.port.state.PortState;
import io.github.backstop.runtime.Traffic.Sent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs a workload, and checks every message every few seconds. It knows the bean's calls, the queue and what the ports
 * show to operators. All times are seconds. A wait does not count while no server runs, during a total outage, or
 * until the attempt that follows it.
 */
final class FlowPromises {

    private static final int INTERVAL = 10;
    /** The longest redelivery delay, and the longest time between two attempts of a paused port. */
    private static final int MINUTE = 60;
    /** The first redelivery delays. */
    private static final List<Integer> DELAYS = List.of(1, 2, 4);

    /** One message's wait for its next delivery. */
    private static final class Wait {
        final Sent sent;
        int deliveries = -1;
        double waited;
        double workAhead;
        /** How many attempts of a paused port it may have to wait for. */
        int attempts;
        /** A browser finds a backed-out message only after the new ones ahead of it, which have their own bound. */
        boolean behindNew;
        double unlisted;

        Wait(Sent sent) {
            this.sent = sent;
        }
    }

    /** The first breach of each promise. */
    final Map<String, String> broken = new TreeMap<>();
    private final Traffic traffic;
    private final int sessions;
    private final double timeout;
    private final List<Wait> open = new ArrayList<>();
    private Map<String, Integer> listedAfterLeaving = Map.of();
    private List<ListenerPort> ports = List.of();
    private int watched;
    private double excused;
    private int outageLasted;

    FlowPromises(GeneratedWorkload workload) {
        traffic = workload.traffic;
        sessions = workload.sessions;
        timeout = (double) workload.timeout.toSeconds();
    }

    void runFor(int seconds) {
        for (int left = seconds; left > 0; left -= INTERVAL) {
            int step = Math.min(left, INTERVAL);
            traffic.runFor(step);
            check(step);
        }
    }

    /** Only healthy messages arrive from now on, and all others must leave. Then the port has nothing else to do. */
    void finish() {
        traffic.mix.clear();
        // A clock may have to start again, and each message needs up to three turns of the retries' share.
        double bound = 2 * RETRY_FOR + attempt() + 3 * 10 * retriesWork() / sessions / ports.size();
        for (int waited = 0; waited < bound && firstFailing().isPresent(); waited += INTERVAL) {
            runFor(INTERVAL);
        }
        firstFailing().ifPresentOrElse(sent -> breach("poison stays", sent, traffic.seconds(sent.at, null), bound),
                this::checkIdleRetries);
    }

    private Optional<Sent> firstFailing() {
        return open.stream().map(wait -> wait.sent).filter(sent -> sent.fault.times() > 0).findFirst();
    }

    private void checkIdleRetries() {
        traffic.quiet();
        runFor(2 * MINUTE);
        for (Duration takes : List.of(Fault.QUICK, Duration.ofSeconds((long) timeout))) {
            Sent sent = traffic.send(new Fault(DELAYS.size(), takes, Fault.UNKNOWN, false), 1).get(0);
            runFor(DELAYS.size() * (INTERVAL + (int) takes.toSeconds()));
            for (int retry = 0; retry < DELAYS.size(); retry++) {
                double waited = retry < sent.delays.size() ? sent.delays.get(retry) : Double.POSITIVE_INFINITY;
                if (waited < DELAYS.get(retry) || waited > DELAYS.get(retry) + 0.5) {
                    breach("idle retry not at its delay", sent, waited, DELAYS.get(retry));
                }
            }
        }
    }

    private double retriesWork() {
        return open.stream().filter(wait -> wait.sent.rollbacks > 0)
                .mapToDouble(wait -> traffic.nextDelivery(wait.sent).toMillis() / 1000.0).sum();
    }

    private void check(int step) {
        while (watched < traffic.inOrder.size()) {
            open.add(new Wait(traffic.inOrder.get(watched++)));
        }
        open.sort(Comparator.comparingInt(wait -> -wait.sent.priority)); // as on the queue
        outageLasted = traffic.outage.equals(Fault.NONE) ? 0 : outageLasted + step;
        open.stream().map(wait -> wait.sent).filter(sent -> sent.moved != null).forEach(this::checkMove);
        open.removeIf(wait -> wait.sent.hasLeft());
        boolean restarted = !ports.equals(traffic.ports());
        ports = traffic.ports();
        excused = outageLasted > 0 ? attempt() : excused - step;
        boolean paused = ports.stream().anyMatch(port -> port.state().kind() != PortState.Kind.STARTED);
        if (!ports.isEmpty()) {
            checkWaits(excused > 0 ? 0 : step, paused, restarted);
            boolean busy = traffic.servers.stream().allMatch(server -> server.port().isEmpty()
                    || server.consumers.get(0).running() >= sessions);
            checkLists(paused || busy ? 0 : step, restarted);
        }
    }

    /** The wait for an attempt, and its four deliveries. */
    private double attempt() {
        return MINUTE + 4 * timeout;
    }

    private void checkMove(Sent sent) {
        if (sent.failures < 2 || traffic.seconds(sent.firstDelivery, sent.moved) < RETRY_FOR) {
            breach("moved early", sent, traffic.seconds(sent.firstDelivery, sent.moved), RETRY_FOR);
        } else if (!sent.fault.isPermanent() && sent.fault.times() < 2) {
            breach("moved for an outage", sent, outageLasted, 0);
        }
    }

    private void checkWaits(int step, boolean paused, boolean restarted) {
        double retries = retriesWork();
        double newAhead = 0;
        // In a partial outage, a new message that times out uses up the time that its attempt had for the others.
        boolean cutShort = paused && traffic.fault && open.stream().anyMatch(wait -> wait.deliveries < 1
                && wait.sent.deliveries == 1 && wait.sent.fault.takes().compareTo(Fault.QUICK) > 0);
        for (Wait wait : open) {
            Sent sent = wait.sent;
            boolean isNew = sent.rollbacks == 0;
            if (wait.deliveries != sent.deliveries || sent.queue.isTaken(sent.id) || (restarted && !isNew)) {
                wait.deliveries = sent.deliveries;
                wait.waited = -step;
                wait.workAhead = 0;
                wait.attempts = 0;
            }
            wait.behindNew = !isNew && newAhead > 0;
            wait.waited += wait.behindNew ? 0 : step;
            wait.attempts = Math.max(wait.attempts, paused ? 1 : 0) + (cutShort ? 1 : 0);
            wait.workAhead = Math.max(wait.workAhead, (isNew ? newAhead : retries) / sessions / ports.size());
            newAhead += isNew ? traffic.nextDelivery(sent).toMillis() / 1000.0 : 0;
            double bound = (isNew ? newBound(wait) : retryBound(wait)) + wait.attempts * attempt();
            if (wait.waited > bound) {
                breach(isNew ? "first delivery late" : "retry late", sent, wait.waited, bound);
            }
        }
    }

    /** New messages have at least half of the sessions, once the running deliveries and one retry have ended. */
    private double newBound(Wait wait) {
        return 2 * wait.workAhead + 2 * timeout + INTERVAL;
    }

    /**
     * After its delay, a message lets those with fewer failures pass for a limited time. Then each other message is
     * tried at most once before it. Retries have a fifth of the time, of which its kind, quick or slow, has half.
     */
    private double retryBound(Wait wait) {
        double yields = wait.sent.rollbacks == 1 ? RETRY_FOR / 3.0 : RETRY_FOR;
        return MINUTE + yields + 10 * (wait.workAhead + timeout / sessions) + timeout;
    }

    /** A port browses only while it runs and has a free session, and then finds a few hundred messages a second. */
    private void checkLists(int step, boolean restarted) {
        Set<String> listed = new HashSet<>();
        ports.forEach(port -> port.outages().record().states().waiting()
                .forEach(retry -> listed.add(retry.message().id())));
        double bound = 2 * MINUTE + 2 * timeout + open.size() / 20.0;
        for (Wait wait : open) {
            boolean missing = !listed.contains(wait.sent.messageId()) && wait.sent.rollbacks > 0 && !wait.behindNew
                    && !wait.sent.queue.isTaken(wait.sent.id);
            wait.unlisted = missing && !restarted ? wait.unlisted + step : 0;
            if (wait.unlisted > bound) {
                breach("not listed", wait.sent, wait.unlisted, bound);
            }
        }
        open.forEach(wait -> listed.remove(wait.sent.messageId()));
        Map<String, Integer> stale = new HashMap<>();
        listed.forEach(id -> stale.put(id, listedAfterLeaving.getOrDefault(id, 0) + step));
        listedAfterLeaving = stale;
        stale.forEach((id, seconds) -> {
            if (seconds > bound) {
                breach("listed after it left", traffic.sent(id), seconds, bound);
            }
        });
    }

    private void breach(String promise, Sent sent, double seconds, double bound) {
        broken.computeIfAbsent(promise, first -> String.format(Locale.ROOT, "%s (%s, %d rollbacks) at %s: %.0f s "
                + "against %.0f", sent.id, sent.fault, sent.rollbacks, traffic.time.instant(), seconds, bound));
    }
}
