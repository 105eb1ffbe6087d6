// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.queues;

import io.github.backstop.console.jmx.PortCall;
import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.ports.MemberView;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerInvocationHandler;
import javax.management.ObjectName;

/** Finds this server's ports in JMX, and opens sessions through them. */
public final class PortDirectory {
    private static final String PORT = "ListenerPort";
    private static final String ACCESS = "QueueAccess";

    private final MBeanServer server;

    public PortDirectory(MBeanServer server) {
        this.server = server;
    }

    public List<String> names() {
        return server.queryNames(PortCall.anyOf(PORT), null).stream()
                .map(name -> ObjectName.unquote(name.getKeyProperty("name"))).sorted().toList();
    }

    public void requirePort(String port) {
        if (!server.isRegistered(objectName(PORT, port))) {
            throw new NoSuchElementException("This server has no port " + port + ".");
        }
    }

    public PortRoute route(String port) {
        if (server.isRegistered(objectName(ACCESS, port))) {
            QueueAccessMXBean access = proxy(ACCESS, port, QueueAccessMXBean.class);
            return new PortRoute(port, false, access.getConnection(), access.getInputQueue(),
                    access.getBackoutRequeueQueue(), "");
        }
        if (server.isRegistered(objectName("DeadLetterQueue", port))) {
            throw new PortRefusedException("its adapter is older than the console; deploy both from one release");
        }
        Map<String, String> settings = new HashMap<>();
        port(port).getSettingsInForce().forEach(setting -> settings.put(setting.name(), setting.value().strip()));
        return new PortRoute(port, true, settings.getOrDefault("requeueConnectionFactory", ""),
                port(port).getDestination(), settings.getOrDefault("backoutRequeueQueue", ""),
                settings.getOrDefault("deadLetterQueue", ""));
    }

    /** Empty unless the port reads a whole queue manager group. */
    public List<MemberView> members(String port) {
        return MemberView.of(server, port);
    }

    public ListenerPortMXBean port(String port) {
        return proxy(PORT, port, ListenerPortMXBean.class);
    }

    public QueueSession open(PortRoute route, double perSecond) {
        return route.wrapped() ? new WrappedSession(route, port(route.port()))
                : new MqSession(proxy(ACCESS, route.port(), QueueAccessMXBean.class), perSecond);
    }

    private <T> T proxy(String type, String port, Class<T> view) {
        InvocationHandler jmx = new MBeanServerInvocationHandler(server, objectName(type, port), true);
        return view.cast(Proxy.newProxyInstance(view.getClassLoader(), new Class<?>[] {view}, (self, method, args) -> {
            try {
                return jmx.invoke(self, method, args);
            } catch (InstanceNotFoundException e) {
                throw new PortRefusedException("port " + port + " is no longer deployed");
            } catch (IllegalStateException | JMException | IOException e) {
                throw new PortRefusedException(e);
            }
        }));
    }

    private static ObjectName objectName(String type, String port) {
        return (ObjectName) PortCall.on(type, port, name -> name);
    }
}
