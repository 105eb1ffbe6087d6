// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.fleet.ports.OtherPorts;
import io.github.backstop.fleet.ports.PortBean;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.status.SubscriptionQueues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.UnaryOperator;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServer;
import javax.management.RuntimeErrorException;
import javax.management.RuntimeMBeanException;

/** Finds this server's ports in JMX, and opens sessions through them. */
public final class PortDirectory {
    private final MBeanServer server;
    private final OtherPorts others;
    private final BorrowedPorts borrowed;

    public PortDirectory(MBeanServer server) {
        this(server, new OtherPorts() { });
    }

    /** @param server reaches the ports of other servers by their exact names */
    public PortDirectory(MBeanServer server, OtherPorts others) {
        this.server = server;
        this.others = others;
        borrowed = new BorrowedPorts(this, others);
    }

    public MBeanServer server() {
        return server;
    }

    public BorrowedPorts borrowed() {
        return borrowed;
    }

    boolean isOwn(String port) {
        return PortBean.PORT.isOwn(server, port);
    }

    /** Returns whether this server has the port, or another one that answers, or a port can stand in for it. */
    public boolean isReachable(String port) {
        try {
            return server.isRegistered(PortBean.PORT.name(port)) || others.standIns().containsKey(port);
        } catch (PortRefusedException silent) {
            return false;
        }
    }

    /** See {@link OtherPorts#mayRead}. */
    public boolean mayBeInput(String queue, UnaryOperator<String> baseName) {
        return others.mayRead(queue, baseName);
    }

    public List<String> names() {
        return List.copyOf(PortBean.PORT.ports(server));
    }

    public void requirePort(String port) {
        if (!server.isRegistered(PortBean.PORT.name(port))) {
            throw new NoSuchElementException("This server has no port " + port + ".");
        }
    }

    public PortRoute route(String port) {
        if (server.isRegistered(PortBean.ACCESS.name(port))) {
            QueueAccessMXBean access = proxy(PortBean.ACCESS, port);
            String queue = access.getInputQueue();
            SubscriptionQueues subscription = queue.isEmpty() ? access.getSubscription() : SubscriptionQueues.NONE;
            return new PortRoute(port, false, access.getConnection(), queue.isEmpty() ? subscription.queue() : queue,
                    access.getBackoutRequeueQueue(), "", "", port, subscription);
        }
        OtherPorts.StandIn standIn = isOwn(port) ? null : others.standIns().get(port);
        if (standIn != null) {
            return new PortRoute(port, false, proxy(PortBean.ACCESS, standIn.port()).getConnection(),
                    standIn.input(), standIn.backout(), "", "", standIn.port(), standIn.subscription());
        }
        Map<String, String> settings = new HashMap<>();
        port(port).getSettingsInForce().forEach(setting -> settings.put(setting.getName(), setting.getValue().strip()));
        return new PortRoute(port, true, settings.getOrDefault("requeueConnectionFactory", ""),
                port(port).getDestination(), settings.getOrDefault("backoutRequeueQueue", ""),
                settings.getOrDefault("deadLetterQueue", ""), "", port, SubscriptionQueues.NONE);
    }

    /** Returns the route to the queue with this {@link FailureQueue#key}, which may be on any member of a group. */
    public PortRoute route(String port, String queueKey) {
        return server.isRegistered(PortBean.MEMBERS.name(port))
                ? route(port).on(FailureQueue.queueManagerIdOf(queueKey)) : route(port);
    }

    /** Returns one route for each member of the port's group that is known, or else the port's only route. */
    public List<PortRoute> routes(String port) {
        PortRoute route = route(port);
        List<PortRoute> members = members(port).stream().map(MemberView::queueManagerId).filter(id -> !id.isEmpty())
                .map(route::on).toList();
        return members.isEmpty() ? List.of(route) : members;
    }

    /** Empty unless the port reads a whole queue manager group. */
    public List<MemberView> members(String port) {
        return MemberView.of(server, port);
    }

    /** A port that is stopped does not look for its members by itself. */
    public void refreshMembers(String port) {
        if (server.isRegistered(PortBean.MEMBERS.name(port))) {
            proxy(PortBean.MEMBERS, port).refresh();
        }
    }

    public ListenerPortMXBean port(String port) {
        return proxy(PortBean.PORT, port);
    }

    public QueueSession open(PortRoute route, double perSecond) {
        for (MemberView member : route.member().isEmpty() ? List.<MemberView>of() : members(route.port())) {
            // waiting for a frozen member would delay the lists of all others
            if (member.queueManagerId().equals(route.member()) && !member.unanswered().isEmpty()) {
                throw new PortRefusedException(member.noAnswer());
            }
        }
        return route.wrapped() ? new WrappedSession(route, port(route.port()))
                : new MqSession(proxy(PortBean.ACCESS, route.through()), route.member(), perSecond);
    }

    private <T> T proxy(PortBean<T> bean, String port) {
        return PortBean.proxy(server, bean.name(port), bean.declaration(), thrown -> failure(port, thrown));
    }

    /** To a job or the index, a port that has gone is one that refuses. Bad arguments and Errors stay as they are. */
    private static RuntimeException failure(String port, Throwable thrown) {
        if (thrown instanceof InstanceNotFoundException) {
            return new PortRefusedException("port " + port + " is no longer deployed");
        } else if (thrown instanceof RuntimeErrorException error) {
            return error; // the proxy unwraps it
        }
        Throwable own = thrown instanceof RuntimeMBeanException ? thrown.getCause() : thrown;
        return own instanceof IllegalStateException ? new PortRefusedException(own) : PortBean.failure(port, own);
    }
}
