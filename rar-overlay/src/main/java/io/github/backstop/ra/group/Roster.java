// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.group;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.connector.AddressStatus;
import io.github.backstop.ra.members.MemberStatus;
import io.github.backstop.ra.members.MembersMXBean;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.runtime.ListenerPort;
import jakarta.jms.JMSException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** The members of a port's group, as far as they are known. It lives as long as the port. Thread safe. */
final class Roster implements MembersMXBean {
    private final String port;
    private final MqConnections connections;
    private final SourceQueue primaryQueue;
    private volatile Runnable listener = () -> { };
    private volatile History history = (id, text, detail) -> { };

    // guarded by this
    private final Map<String, Known> known = new LinkedHashMap<>();
    /** Why no address of an entry answers, by its addresses, where no known member explains that. */
    private Map<String, String> strangers = Map.of();
    private Known primary;

    /** Takes an entry for the port's history. */
    private interface History {
        void accept(String id, String text, String detail);
    }

    private static final class Known {
        final Member member;
        final Set<String> addresses = new LinkedHashSet<>();
        int readers;
        String problem = "";
        /** Whether the problem is only that it does not answer, so that an answer ends it. */
        boolean unreachable;
        boolean announced;
        /** Why the last survey got no answer. A consumer notices a frozen host only after its heartbeat. */
        String unanswered = "";

        Known(Member member) {
            this.member = member;
        }

        String label() {
            return member.name() + " at " + String.join(", ", addresses);
        }
    }

    /** @param primaryQueue is kept pointing to one member, for the functions that work on one queue manager only */
    Roster(String port, MqConnections connections, SourceQueue primaryQueue) {
        this.port = port;
        this.connections = connections;
        this.primaryQueue = primaryQueue;
    }

    /** Shows the members in JMX until the port closes. A failure is only logged, so that the port still starts. */
    void register(ListenerPort owner) {
        history = owner.health()::memberChanged;
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            ObjectName name = new ObjectName("io.github.backstop:type=Members,name=" + ObjectName.quote(port));
            server.registerMBean(new StandardMBean(this, MembersMXBean.class, true), name);
            owner.onClose(() -> unregister(server, name));
        } catch (JMException e) {
            MemberMessage.NOT_REGISTERED.log(port, e);
        }
    }

    private static void unregister(MBeanServer server, ObjectName name) {
        try {
            server.unregisterMBean(name);
        } catch (JMException ignored) {
            // somebody else has removed it
        }
    }

    MqConnections connections() {
        return connections;
    }

    void afterEachSurvey(Runnable action) {
        listener = action;
    }

    /**
     * Asks every address who is there, and returns the members that answer.
     *
     * @throws JMSException if none does. The roster then keeps its members, as the table may just be unreadable.
     */
    List<Member> survey() throws JMSException {
        List<AddressStatus> found;
        try {
            found = connections.survey();
        } catch (JMSException e) {
            synchronized (this) {
                known.values().forEach(one -> noAnswer(one, MqFailure.advised(e)));
            }
            throw e;
        }
        List<Member> answering = update(found);
        listener.run();
        return answering;
    }

    private synchronized List<Member> update(List<AddressStatus> found) {
        List<Member> answering = found.stream().filter(status -> status.failure().isEmpty()).map(this::enrol).distinct()
                .toList();
        for (Known one : List.copyOf(known.values())) {
            List<AddressStatus> own = found.stream().filter(status -> one.addresses.contains(status.address()))
                    .filter(status -> status.failure().isPresent() || one.readers > 0
                            || status.queueManagerId().equals(one.member.queueManagerId())).toList();
            if (own.isEmpty()) {
                announce(MemberMessage.LEFT, one.label());
                known.remove(one.member.queueManagerId());
                continue;
            }
            one.addresses.retainAll(own.stream().map(AddressStatus::address).toList());
            if (answering.contains(one.member)) {
                answered(one);
            } else {
                noAnswer(one, describe(own));
            }
        }
        noteStrangers(found);
        choosePrimary();
        return answering;
    }

    private void answered(Known one) {
        if (one.readers > 0 && !one.unanswered.isEmpty()) {
            announce(MemberMessage.ANSWERS, one.label());
        }
        one.unanswered = "";
        if (one.unreachable) {
            one.problem = "";
        }
    }

    private void noAnswer(Known one, Sentence why) {
        Sentence reason = why.plain().isEmpty() ? Sentence.of("another queue manager answers at its address") : why;
        if (one.readers == 0) {
            unavailable(one, reason, true);
        } else if (one.unanswered.isEmpty()) {
            announce(MemberMessage.NO_ANSWER, one.label(), reason);
        }
        one.unanswered = reason.plain();
    }

    private void announce(MemberMessage message, String member) {
        announce(message, member, Sentence.of(""));
    }

    private void announce(MemberMessage message, String member, Sentence why) {
        message.log(port, member, why.whole());
        history.accept(message.id(), message.text(member, why.plain()), why.quote());
    }

    private Member enrol(AddressStatus status) {
        Known one = known.computeIfAbsent(status.queueManagerId(), id -> new Known(new Member(status.queueManager(), id,
                connections.member(id), primaryQueue.onMember())));
        one.addresses.add(status.address());
        return one.member;
    }

    /** An address that fails is no problem if it belongs to the same entry as a member, or says it is a standby. */
    private void noteStrangers(List<AddressStatus> found) {
        Map<String, String> now = new TreeMap<>();
        for (List<AddressStatus> entry : found.stream().collect(Collectors.groupingBy(AddressStatus::entry)).values()) {
            if (entry.stream().noneMatch(status -> isStandby(status)
                    || known.values().stream().anyMatch(one -> one.addresses.contains(status.address())))) {
                String addresses = entry.stream().map(AddressStatus::address).collect(Collectors.joining(", "));
                now.put(addresses, describe(entry).plain());
                if (!strangers.containsKey(addresses)) {
                    announce(MemberMessage.UNAVAILABLE, "at " + addresses, describe(entry));
                }
            }
        }
        strangers = now;
    }

    private static boolean isStandby(AddressStatus status) {
        return status.failure().filter(e -> MqFailure.of(e).reason() == CMQC.MQRC_STANDBY_Q_MGR).isPresent();
    }

    private static Sentence describe(List<AddressStatus> failed) {
        return failed.stream().flatMap(status -> status.failure().stream()).map(MqFailure::advised)
                .findFirst().orElse(Sentence.of(""));
    }

    /** The primary member changes only when it is gone, or unavailable while another is not. */
    private void choosePrimary() {
        if (!known.containsValue(primary) || !primary.problem.isEmpty()) {
            primary = known.values().stream().min(Comparator.<Known, Boolean>comparing(one -> !one.problem.isEmpty())
                    .thenComparing(one -> one != primary)).orElse(null);
        }
        if (primary != null) {
            primaryQueue.follow(primary.member.queue(), primary.member.queueManagerId());
        }
    }

    synchronized List<Member> members() {
        return known.values().stream().map(one -> one.member).toList();
    }

    /** Returns whether an address has never answered, so that a member may be unknown. */
    synchronized boolean hasStrangers() {
        return !strangers.isEmpty();
    }

    /** A bean's consumer has opened. {@link #closed} must follow. */
    synchronized void opened(Member member) {
        Known one = find(member);
        one.readers++;
        one.problem = "";
        if (!one.announced) {
            announce(MemberMessage.READING, one.label());
        }
        one.announced = true;
        choosePrimary();
    }

    synchronized void closed(Member member) {
        find(member).readers--;
    }

    synchronized void failed(Member member, Sentence problem) {
        unavailable(find(member), problem, false);
        choosePrimary();
    }

    private void unavailable(Known one, Sentence problem, boolean unreachable) {
        if (one.problem.isEmpty()) {
            announce(MemberMessage.UNAVAILABLE, one.label(), problem);
        }
        one.problem = problem.plain();
        one.unreachable = unreachable;
        one.announced = false;
    }

    /** A member that has left gets a record that nobody sees. */
    private Known find(Member member) {
        Known one = known.get(member.queueManagerId());
        return one != null && one.member.equals(member) ? one : new Known(member);
    }

    /** Names the members whose messages wait, or may; empty if there are none. */
    String problem() {
        return getMembers().stream().filter(member -> !(member.problem() + member.unanswered()).isEmpty())
                .map(member -> "member " + (member.queueManager() + " at ").stripLeading() + member.addresses()
                        + (member.problem().isEmpty() ? " gives no new connection: " + member.unanswered()
                                : " is not read: " + member.problem())).collect(Collectors.joining("; "));
    }

    @Override
    public void refresh() {
        if (getMembers().stream().noneMatch(member -> member.state().equals("READING"))) {
            try {
                survey();
            } catch (JMSException ignored) {
                // the members show it
            }
        }
    }

    @Override
    public synchronized List<MemberStatus> getMembers() {
        List<MemberStatus> all = new ArrayList<>();
        for (Known one : known.values()) {
            String wanted = one.readers > 0 ? "READING" : "IDLE";
            all.add(new MemberStatus(one.member.name(), one.member.queueManagerId(), String.join(", ", one.addresses),
                    one.problem.isEmpty() ? wanted : "UNAVAILABLE", one.problem, one.unanswered, one == primary));
        }
        strangers.forEach((addresses, why) ->
                all.add(new MemberStatus("", "", addresses, "UNAVAILABLE", why, why, false)));
        return all;
    }
}
