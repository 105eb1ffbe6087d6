// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.group;

import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.status.Fault;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The queue watches of all members of a group, which come and go with them. Thread safe. */
final class GroupWatch implements WatchedQueues {
    /** One member's watch, which is running. */
    record Running(WatchedQueues queues, Runnable stop) { }

    private final Roster roster;
    private final Function<Member, Running> start;

    /** A copy, because the port asks under its own lock, and the roster calls the port under the roster's. */
    private volatile boolean knowsAllMembers;

    // guarded by this
    private final Map<Member, Running> watches = new LinkedHashMap<>();
    private Optional<String> sought = Optional.empty();
    private boolean closed;

    GroupWatch(Roster roster, Function<Member, Running> start) {
        this.roster = roster;
        this.start = start;
        roster.afterEachSurvey(this::followRoster);
    }

    private synchronized void followRoster() {
        List<Member> members = closed ? List.of() : roster.members();
        List.copyOf(watches.keySet()).stream().filter(member -> !members.contains(member))
                .forEach(member -> watches.remove(member).stop().run());
        members.forEach(member -> watches.computeIfAbsent(member, this::watch));
        knowsAllMembers = !roster.hasStrangers();
    }

    private Running watch(Member member) {
        Running running = start.apply(member);
        running.queues().lookFor(sought);
        return running;
    }

    private synchronized List<WatchedQueues> all() {
        return watches.values().stream().map(Running::queues).toList();
    }

    @Override
    public List<QueueSample> samples() {
        return all().stream().flatMap(watch -> watch.samples().stream()).toList();
    }

    @Override
    public void refresh(Duration maxAge, Duration wait) {
        List<WatchedQueues> all = all();
        all.forEach(watch -> watch.refresh(maxAge, Duration.ZERO)); // so that the polls run side by side
        all.forEach(watch -> watch.refresh(maxAge, wait));
    }

    @Override
    public void expire() {
        all().forEach(WatchedQueues::expire);
    }

    @Override
    public synchronized void lookFor(Optional<String> messageId) {
        sought = messageId;
        all().forEach(watch -> watch.lookFor(sought));
    }

    /** A stop may be older than the roster, and so come from a member that has not answered since. */
    @Override
    public boolean hasMissedMessage() {
        List<WatchedQueues> all = all();
        return knowsAllMembers && !all.isEmpty() && all.stream().allMatch(WatchedQueues::hasMissedMessage);
    }

    @Override
    public Fault advice() {
        return all().stream().map(WatchedQueues::advice).filter(Fault::isKnown).findFirst().orElse(Fault.NONE);
    }

    synchronized void close() {
        closed = true;
        followRoster();
    }
}
