// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;

/**
 * A call of one of a port's MXBeans, as it travels between servers.
 *
 * @param method    of {@link MBeanServer}
 * @param arguments those after the name
 */
record MBeanCall(String method, ObjectName name, List<Object> arguments) {
    private static final Set<String> METHODS = Set.of("isRegistered", "getAttribute", "getAttributes", "invoke");
    private static final Set<String> TYPES = Set.of("ListenerPort", "DeadLetterQueue", "QueueAccess", "Members",
            "Check");
    /** These change the port on one server, which the operator must choose. */
    private static final Set<String> OF_ONE_SERVER = Set.of("start", "stop", "startEverywhere", "stopEverywhere",
            "stopWithFleet", "liftFleetStop");
    /** A subscriber can answer these only after it has subscribed. None belongs to a session. */
    private static final Set<String> NEED_QUEUE = Set.of("Subscription", "browseMessages", "readMessage",
            "scanMessages", "handleMessage", "resendMessage");

    private static final String UNKNOWN = "this cannot be asked of another server";

    private enum Ending { RETURNED, INVALID, REFUSED, NO_MBEAN }

    /** Returns empty for what no other server can answer. */
    static Optional<MBeanCall> of(String method, Object[] arguments) {
        if (METHODS.contains(method) && arguments[0] instanceof ObjectName name && !name.isPattern()
                && name.getDomain().equals("io.github.backstop") && name.getKeyProperty("name") != null
                && TYPES.contains(String.valueOf(name.getKeyProperty("type")))
                && !(method.equals("invoke") && OF_ONE_SERVER.contains((String) arguments[1]))) {
            return Optional.of(new MBeanCall(method, name, Arrays.asList(arguments).subList(1, arguments.length)));
        }
        return Optional.empty();
    }

    String port() {
        return ObjectName.unquote(name.getKeyProperty("name"));
    }

    boolean needsSameRelease() {
        return method.equals("invoke");
    }

    boolean needsInputQueue() {
        return !arguments.isEmpty() && arguments.get(0) instanceof String member && NEED_QUEUE.contains(member);
    }

    Object[] request() {
        return Stream.concat(Stream.of(method, name.toString()), arguments.stream()).toArray();
    }

    /** Returns the port on which a {@link #request} invokes an operation, and which it may therefore change. */
    static Optional<String> invokedPort(Object[] request) {
        if (!"invoke".equals(request[0])) {
            return Optional.empty();
        }
        try {
            String name = new ObjectName((String) request[1]).getKeyProperty("name");
            return Optional.ofNullable(name).map(ObjectName::unquote);
        } catch (MalformedObjectNameException refusedByAnswer) {
            return Optional.empty();
        }
    }

    /** Carries out a {@link #request}, and returns the reply. */
    static Object[] answer(Object[] request, MBeanServer jmx) {
        try {
            Object[] arguments = Arrays.copyOfRange(request, 1, request.length);
            arguments[0] = new ObjectName((String) request[1]);
            return reply(Ending.RETURNED, of((String) request[0], arguments)
                    .orElseThrow(() -> new PortRefusedException(UNKNOWN)).on(jmx));
        } catch (InstanceNotFoundException e) {
            return reply(Ending.NO_MBEAN, e.getMessage());
        } catch (JMException | RuntimeException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            return cause instanceof IllegalArgumentException
                    ? reply(Ending.INVALID, Objects.toString(cause.getMessage(), cause.toString()))
                    : refusal(Quoting.sentenceOf(cause));
        }
    }

    static Object[] returned(Object value) {
        return reply(Ending.RETURNED, value);
    }

    static Object[] refusal(Sentence why) {
        return new Object[] {Ending.REFUSED.name(), why.whole(), why.plain()};
    }

    private static Object[] reply(Ending ending, Object value) {
        return new Object[] {ending.name(), value};
    }

    private Object on(MBeanServer jmx) throws JMException {
        return switch (method) {
            case "isRegistered" -> jmx.isRegistered(name);
            case "getAttribute" -> jmx.getAttribute(name, (String) arguments.get(0));
            case "getAttributes" -> jmx.getAttributes(name, (String[]) arguments.get(0));
            default -> jmx.invoke(name, (String) arguments.get(0), (Object[]) arguments.get(1),
                    (String[]) arguments.get(2));
        };
    }

    /** Returns or throws what a local call would. */
    static Object result(Object[] reply) throws JMException {
        return switch (Ending.valueOf((String) reply[0])) {
            case RETURNED -> reply[1];
            case INVALID -> throw new RuntimeMBeanException(new IllegalArgumentException((String) reply[1]));
            case REFUSED -> throw new RuntimeMBeanException(
                    Quoting.forJmx(Sentence.quoting((String) reply[1], (String) reply[2])));
            case NO_MBEAN -> throw new InstanceNotFoundException((String) reply[1]);
        };
    }
}
