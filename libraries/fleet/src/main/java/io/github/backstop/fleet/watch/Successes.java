// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.port.status.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Whether each port has committed a delivery since its last trouble, on any server. It compares the fleet's counters.
 * Only one thread calls it.
 */
final class Successes {
    /** Other servers show a stall for up to this long after the commit that has ended it. */
    private static final Duration LAG = Duration.ofSeconds(15);

    enum Success { NONE, UNKNOWN, SEEN }

    /** @param at when the counters last changed */
    private record Sample(FleetPort port, Success success, Instant at) {
    }

    private Map<String, Sample> samples = Map.of();

    void sample(List<FleetPort> ports, Set<Trouble.Key> reported, Instant now) {
        Set<String> alerted = Trouble.Key.portsOf(reported);
        Map<String, Sample> next = new HashMap<>();
        for (FleetPort port : ports) {
            next.put(port.name(), next(samples.get(port.name()), port, alerted.contains(port.name()), now));
        }
        samples = next;
    }

    Success of(FleetPort port) {
        return samples.get(port.name()).success();
    }

    /** @param last null at the first look */
    private static Sample next(Sample last, FleetPort port, boolean hasAlert, Instant now) {
        long commits = port.figures().committed();
        if (last == null) {
            return new Sample(port, commits == 0 ? Success.NONE : Success.UNKNOWN, now);
        }
        FleetPort before = last.port();
        boolean troubleBegins = isTroubled(port) && !isTroubled(before);
        if (troubleBegins || stoppedServers(port) > stoppedServers(before)) {
            return new Sample(port, outdate(last.success(), hasAlert), now);
        }
        if (commits > before.figures().committed() && port.servers() <= before.servers()) {
            return new Sample(port, Success.SEEN, now);
        }
        // A server that comes, goes or restarts changes the sum, and can hide a commit.
        if (commits > 0 && commits != before.figures().committed() && last.success() == Success.NONE) {
            return new Sample(port, Success.UNKNOWN, now);
        }
        if (isHeldUp(port) && now.isAfter(last.at().plus(LAG))) {
            return new Sample(port, outdate(last.success(), hasAlert || port.servers() > 1), last.at());
        }
        return new Sample(port, last.success(), last.at());
    }

    /** @param duringTrouble whether the commit may have taken the messages of an alert, whose end must not deny it */
    private static Success outdate(Success success, boolean duringTrouble) {
        return duringTrouble && success != Success.NONE ? Success.UNKNOWN : Success.NONE;
    }

    private static int stoppedServers(FleetPort port) {
        return port.conditions().stream().filter(share -> share.condition().kind() == Condition.STOPPED)
                .mapToInt(FleetPort.Share::servers).sum();
    }

    private static boolean isTroubled(FleetPort port) {
        return isHeldUp(port) || port.figures().failing().count() > 0;
    }

    private static boolean isHeldUp(FleetPort port) {
        return port.isStuck() || port.started() == 0
                || port.conditions().stream().anyMatch(share -> share.condition().kind().awaitsAttempt());
    }
}
