// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.common.log.Getters;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PortMode;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells from an exception alone whether a failure is the message's fault or the environment's. Classes are compared by
 * name, because they belong to the application's class loader.
 *
 * @param likelyOutages whether causes count as an outage that can also be one message's fault
 */
public record CauseClassifier(Set<String> outageExceptions, Set<String> poisonExceptions, boolean likelyOutages) {
    private static final int MAX_LINKS = 50;
    private static final Pattern CLASS_NAME = Pattern.compile("[\\w$]+(?:\\.[\\w$]+)+");

    /** One exception of a chain, with the names of its class and superclasses. */
    record Link(List<String> classes, String message, String sqlState, int vendorCode) {
        boolean isOneOf(Set<String> names) {
            return classes.stream().anyMatch(names::contains) || names.contains("state:" + sqlState)
                    || names.contains("code:" + vendorCode);
        }

        /** Not simply the first class, which in the interceptor's report can be a wrapper of any failure. */
        String faultyClass() {
            return classes.stream().filter(name -> KnownCauses.isMessageFault(List.of(name), "")).findFirst()
                    .orElseThrow();
        }
    }

    /** @param triesOthers whether the port can try another message, which with retryFor corrects a wrong guess */
    public static CauseClassifier of(PortMode mode, boolean triesOthers) {
        return new CauseClassifier(mode.settings().outageExceptions(), mode.settings().poisonExceptions(),
                triesOthers && mode.isTimed());
    }

    /**
     * The administrator's lists come first. An outage comes before a fault of the message, because a parser also fails
     * when its stream breaks, and waiting loses nothing.
     *
     * @param thrown   by the container; may be null
     * @param reported by the interceptor, which sees exceptions that the container keeps to itself
     */
    public Blame classify(Throwable thrown, FailureCause reported) {
        List<Link> chain = links(thrown, reported);
        if (chain.stream().anyMatch(link -> link.isOneOf(poisonExceptions))) {
            return Blame.POISON;
        } else if (chain.stream().anyMatch(link -> link.isOneOf(outageExceptions)
                || (likelyOutages && KnownCauses.isLikelyOutage(link.classes(), link.message(), link.sqlState()))
                || KnownCauses.isOutage(link.classes(), link.message(), link.sqlState(), link.vendorCode()))) {
            return Blame.ENVIRONMENT;
        }
        return chain.stream().anyMatch(link -> KnownCauses.isMessageFault(link.classes(), link.sqlState()))
                ? Blame.MESSAGE : Blame.UNKNOWN;
    }

    /**
     * Returns the entry of {@code poisonExceptions} for a failure that is probably the message's fault, or an
     * empty string. That is an SQL state if there is one, because a driver may have one class for all its errors.
     */
    public static String poisonEntry(Throwable thrown, FailureCause reported) {
        List<Link> chain = links(thrown, reported);
        if (thrown instanceof UnthrownFailure unthrown) {
            chain.addAll(0, links(unthrown.noted()));
        }
        chain.removeIf(link -> !KnownCauses.isMessageFault(link.classes(), link.sqlState()));
        Collections.reverse(chain);
        for (Link link : chain) {
            if (KnownCauses.isMessageFault(List.of(), link.sqlState())) {
                return "state:" + link.sqlState();
            }
        }
        return chain.isEmpty() ? "" : chain.get(0).faultyClass();
    }

    private static List<Link> links(Throwable thrown, FailureCause reported) {
        List<Link> chain = links(thrown);
        if (reported.isKnown() && chain.stream().noneMatch(link -> link.isOneOf(Set.of(reported.exceptionClass())))) {
            List<String> classes = new ArrayList<>(List.of(reported.exceptionClass()));
            CLASS_NAME.matcher(reported.message()).results().forEach(cause -> classes.add(cause.group()));
            chain.add(new Link(classes, reported.message(), "", 0));
        }
        return chain;
    }

    static List<Link> links(Throwable thrown) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> open = new ArrayDeque<>(Stream.ofNullable(thrown).toList());
        List<Link> links = new ArrayList<>();
        while (!open.isEmpty() && links.size() < MAX_LINKS) {
            Throwable next = open.removeFirst();
            if (seen.add(next)) {
                links.add(link(next));
                causes(next).forEach(open::add);
            }
        }
        return links;
    }

    private static Stream<Throwable> causes(Throwable thrown) {
        return Stream.of(thrown.getCause(), thrown instanceof SQLException sql ? sql.getNextException() : null,
                linkedException(thrown)).filter(Objects::nonNull);
    }

    /** A JMSException keeps its cause apart from {@code getCause}, and this module does not depend on JMS. */
    private static Throwable linkedException(Throwable thrown) {
        return Getters.call(thrown, "getLinkedException") instanceof Throwable linked ? linked : null;
    }

    private static Link link(Throwable thrown) {
        List<String> classes = Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .map(Class::getName).toList();
        try {
            return new Link(classes, Objects.requireNonNullElse(thrown.getMessage(), ""),
                    thrown instanceof SQLException sql ? Objects.requireNonNullElse(sql.getSQLState(), "") : "",
                    thrown instanceof SQLException sql ? sql.getErrorCode() : 0);
        } catch (RuntimeException faultyGetter) {
            return new Link(classes, "", "", 0);
        }
    }
}
