// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.Rule;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.CauseLine;
import io.github.backstop.port.failure.CommitFailure;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.state.PortState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the failures that a port has had, and the exceptions by which it sorts them. */
public final class FailureFindings {

    /** What containers wrap a bean's exception in, and the superclasses of those. */
    private static final Set<String> WRAPPERS = Set.of("java.lang.Object", "java.lang.Throwable", "java.lang.Exception",
            "java.lang.RuntimeException", "jakarta.ejb.EJBException", "jakarta.ejb.EJBTransactionRolledbackException",
            "jakarta.ejb.TransactionRolledbackLocalException", "org.springframework.core.NestedRuntimeException",
            "org.springframework.jms.JmsException",
            "org.springframework.jms.listener.adapter.ListenerExecutionFailedException");

    private FailureFindings() { }

    /** A single message that fails in the bean or at its JPA flush may be poison, and the set-up sound. */
    public static Optional<Finding> ofDeliveries(String subject, ListenerPort port) {
        PortSnapshot now = port.snapshot();
        if (now.committed() > 0 || now.lastFailure().isEmpty()) {
            return Optional.empty();
        }
        FailureCause cause = now.lastFailure().get().cause();
        return Optional.of(ofFailure(subject, port, now, cause).because(CauseLine.of(cause.line())));
    }

    private static Finding ofFailure(String subject, ListenerPort port, PortSnapshot now, FailureCause cause) {
        String nothing = "it has committed nothing, and ";
        String remedy = "remove that cause, and check again once a good message has been processed";
        if (CommitFailure.PREPARE_REFUSED.is(cause)) {
            return Rule.NOTHING_COMMITS.of(subject, nothing + "its commits fail",
                    remedy + "; PostgreSQL needs max_prepared_transactions above 0");
        } else if (isPastOutage(port, now)) {
            return Rule.MESSAGES_FAIL.of(subject, nothing + "has resumed after an outage",
                    "check again once this server has processed a good message");
        } else if (port.counts().haveSeveralMessagesFailed()) {
            return Rule.NOTHING_COMMITS.of(subject, nothing + "several messages have failed", remedy);
        } else if (port.outages().count() > 0) {
            return Rule.NOTHING_COMMITS.of(subject, nothing + "has paused for an outage", remedy);
        }
        return Rule.MESSAGES_FAIL.of(subject, nothing + "one message has failed",
                "if that message is good, " + remedy);
    }

    /** The messages that failed have left the queue without a move, as when another server has processed them. */
    private static boolean isPastOutage(ListenerPort port, PortSnapshot now) {
        return port.outages().count() > 0 && now.state() instanceof PortState.Started started && now.moved() == 0
                && port.waiting().count() == 0 && !now.lastFailure().orElseThrow().at().isAfter(started.since());
    }

    /** @param unknown the listed classes that the bean cannot load */
    public static List<Finding> ofExceptions(String subject, PortSettings settings, List<String> unknown) {
        return Stream.concat(settings.poisonExceptions().stream().filter(WRAPPERS::contains).sorted()
                .map(name -> Rule.EVERY_FAILURE_IS_POISON.of(subject, "poisonExceptions lists " + name + ", which can "
                        + "match whatever the bean throws, so a good message is moved at its first failure",
                        "list only the exceptions that mean a bad message")),
                unknown.stream().map(name -> Rule.UNKNOWN_EXCEPTION.of(subject, "the bean cannot load " + name
                        + ", which poisonExceptions or outageExceptions lists, so it may never match",
                        "check the spelling, and write a nested class as Outer$Inner"))).toList();
    }
}
