// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.ports.PortBean;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.port.status.PortStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.MBeanServer;

/**
 * This server's MBeans, and by their exact names those of the ports that only other servers have. A call of such a
 * port goes through the database, so servers need no way to each other. A pattern still finds only this server's.
 */
final class RelayedMBeans implements InvocationHandler {
    private final String self;
    private final MBeanServer jmx;
    private final SharedDatabase database;
    private final FleetMember member;
    private final ReleaseGuard guard;
    /** The only server to ask, whether or not this one has the port. */
    private final Optional<FleetServer> chosen;
    /** The server that last answered for each port. It holds the sessions. */
    private final Map<String, String> callees = new ConcurrentHashMap<>();

    private RelayedMBeans(String self, MBeanServer jmx, SharedDatabase database, FleetMember member,
            ReleaseGuard guard, Optional<FleetServer> chosen) {
        this.self = self;
        this.jmx = jmx;
        this.database = database;
        this.member = member;
        this.guard = guard;
        this.chosen = chosen;
    }

    static MBeanServer of(String self, MBeanServer jmx, SharedDatabase database, FleetMember member,
            ReleaseGuard guard, Optional<FleetServer> chosen) {
        return PortBean.serverOf(new RelayedMBeans(self, jmx, database, member, guard, chosen));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Optional<MBeanCall> call = MBeanCall.of(method.getName(), arguments);
        Optional<CallRows.Callee> callee = call.flatMap(one -> holder(one).or(() -> callee(one.port())));
        if (callee.isPresent()) {
            return MBeanCall.result(relay(call.get(), callee.get()));
        }
        try {
            return method.invoke(method.getDeclaringClass() == Object.class ? this : jmx, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Of several servers on one durable subscription, only one that has held it knows its queue. */
    private Optional<CallRows.Callee> holder(MBeanCall call) {
        String port = call.port();
        if (chosen.isPresent() || !call.needsInputQueue() || !member.problem().isEmpty()
                || (isOwn(port) && !awaitsSubscription(port))) {
            return Optional.empty();
        }
        try {
            return database.transaction(
                    connection -> CallRows.holder(connection, port, self, callees.getOrDefault(port, "")));
        } catch (JournalUnavailableException down) {
            return Optional.empty();
        }
    }

    private boolean awaitsSubscription(String port) {
        try {
            return PortStatus.read(new PortDirectory(jmx).port(port).getStatus()).awaits(PortStatus.Wait.SUBSCRIPTION);
        } catch (PortRefusedException undeployed) {
            return false;
        }
    }

    private boolean isOwn(String port) {
        return jmx.isRegistered(PortBean.PORT.name(port));
    }

    private Optional<CallRows.Callee> callee(String port) {
        if (chosen.isPresent()) {
            String id = chosen.get().id();
            return Optional.of(database.transaction(connection -> CallRows.callee(connection, port, self, id))
                    .filter(server -> server.id().equals(id)).orElseThrow(() ->
                            new PortRefusedException("server " + chosen.get().name() + " does not answer")));
        } else if (isOwn(port) || !member.problem().isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<CallRows.Callee> callee = database.transaction(
                    connection -> CallRows.callee(connection, port, self, callees.getOrDefault(port, "")));
            callee.ifPresent(server -> callees.put(port, server.id()));
            return callee;
        } catch (JournalUnavailableException down) {
            return Optional.empty(); // this server then knows only its own ports
        }
    }

    private Object[] relay(MBeanCall call, CallRows.Callee callee) {
        if (call.needsSameRelease()) {
            member.servers().stream().filter(server -> server.id().equals(callee.id()))
                    .forEach(server -> guard.requireSame(server.name(), server.releases()));
        }
        return new CallRelay(database, member.envelopes()).send(call.request(), callee,
                "server " + callee.name() + ", which has the port " + call.port() + ", did not answer");
    }
}
