// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.group;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueuedMessages;
import io.github.backstop.ra.access.MqMessages;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.watch.MqQueueProbe;
import io.github.backstop.ra.watch.PortWatch;
import io.github.backstop.ra.watch.QueueWatches;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.ListenerPort;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Puts together what a port with {@code readAllMembers} has once for each member. Its beans share it. */
public final class GroupPort {
    private final String port;
    private final Roster roster;
    private final GroupWatch watch;
    private final QueuedMessages messages;

    /**
     * @param primaryQueue is kept pointing to one member, for the functions that work on one queue manager only
     * @param ports        of the adapter, which may share the backout queue
     */
    public GroupPort(String port, ActivationConfig config, SourceQueue primaryQueue, Supplier<PortSettings> settings,
                     Supplier<List<MqMessages>> ports, QueueWatches watches) {
        this.port = port;
        roster = new Roster(port, new MqConnections(config.connection()), primaryQueue);
        watch = new GroupWatch(roster, member -> {
            PortWatch queues = new PortWatch(port, new MqQueueProbe(member.connections(), member.queue(), settings));
            return new GroupWatch.Running(queues, watches.start(queues,
                    List.of(config.connection(), member.queueManagerId()), config.queueWatch()));
        });
        messages = new GroupMessages(roster,
                member -> new MqMessages(port, member.connections(), member.queue(), settings, ports), watch);
    }

    /** Returns one bean's consumer, given how to create that for one member. */
    public Delegate engine(Function<Member, Delegate> engines) {
        return new GroupEngine(port, roster, engines);
    }

    /**
     * Returns the members that answer now. The port's problem names the others.
     *
     * @throws MessageRefusedException if none does
     */
    public List<Member> answeringMembers() {
        try {
            return roster.survey();
        } catch (JMSException e) {
            throw new MessageRefusedException(MqFailure.named(e).between("", " on " + roster.connections()));
        }
    }

    public QueuedMessages messages() {
        return messages;
    }

    /** Shows the members in JMX until the port closes. */
    public void register(ListenerPort owner) {
        roster.register(owner);
        owner.onClose(watch::close);
    }
}
