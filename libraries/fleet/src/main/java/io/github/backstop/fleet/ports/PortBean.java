// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.ra.members.MembersMXBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.RuntimeErrorException;
import javax.management.RuntimeMBeanException;

/**
 * One of the MXBeans that are named after a port, and the way to call it. A proxy passes only open types, so caller and
 * port may each have their own copy of the declaration.
 *
 * @param type in the MXBean's name
 */
public record PortBean<T>(String type, Class<T> declaration) {
    public static final PortBean<ListenerPortMXBean> PORT = new PortBean<>("ListenerPort", ListenerPortMXBean.class);
    public static final PortBean<QueueAccessMXBean> ACCESS = new PortBean<>("QueueAccess", QueueAccessMXBean.class);
    public static final PortBean<CheckMXBean> CHECK = new PortBean<>("Check", CheckMXBean.class);
    public static final PortBean<MembersMXBean> MEMBERS = new PortBean<>("Members", MembersMXBean.class);

    public ObjectName name(String port) {
        return named(ObjectName.quote(port));
    }

    /** Returns this server's ports that have the MXBean. A query is never relayed to another server. */
    public Set<String> ports(MBeanServer server) {
        return server.queryNames(named("*"), null).stream().map(name -> name.getKeyProperty("name"))
                .filter(name -> name.startsWith("\"")).map(ObjectName::unquote)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether this server itself has the MXBean. */
    public boolean isOwn(MBeanServer server, String port) {
        return !server.queryNames(name(port), null).isEmpty();
    }

    /** Its methods throw what {@link #failure} returns. */
    public T proxy(MBeanServer server, String port) {
        return proxy(server, name(port), declaration, thrown -> failure(port, thrown));
    }

    /** @param failure turns what the MBean server throws into what the proxy throws */
    public static <T> T proxy(MBeanServer server, ObjectName name, Class<T> declaration,
            Function<Throwable, RuntimeException> failure) {
        // Below the proxy, a port's exception is still wrapped, which tells it from one of the relay to its server.
        return JMX.newMXBeanProxy(serverOf((self, method, arguments) -> {
            try {
                return method.invoke(server, arguments);
            } catch (InvocationTargetException e) {
                throw failure.apply(e.getCause());
            }
        }), name, declaration);
    }

    /** Returns {@link NoSuchPortException}, or {@link PortRefusedException} with the port's words, if either fits. */
    public static RuntimeException failure(String port, Throwable thrown) {
        if (thrown instanceof InstanceNotFoundException) {
            return new NoSuchPortException(port);
        } else if (thrown instanceof RuntimeMBeanException || thrown instanceof JMException) {
            return new PortRefusedException(Objects.requireNonNullElse(thrown.getCause(), thrown));
        } else if (thrown instanceof RuntimeException ofRelay && !(thrown instanceof RuntimeErrorException)) {
            return ofRelay;
        }
        // A proxy would throw a port's Error again, and end the thread that looks after the other ports too.
        return new UndeclaredThrowableException(thrown);
    }

    /** Returns an MBean server whose calls all go to the handler. */
    public static MBeanServer serverOf(InvocationHandler handler) {
        return (MBeanServer) Proxy.newProxyInstance(PortBean.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class}, handler);
    }

    public static ObjectName objectName(String name) {
        try {
            return new ObjectName(name);
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private ObjectName named(String value) {
        return objectName("io.github.backstop:type=" + type + ",name=" + value);
    }
}
