// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.port.check.Finding.Severity;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.explain.Warning;
import java.util.Arrays;
import java.util.stream.Stream;

/** The rules beside those of {@link Warning.Kind}. Pipelines rely on the names. */
public enum Rule {

    REFUSED(Severity.ERROR, "A port cannot start"),
    CRASH_RECOVERY_OFF(Severity.ERROR, "The server does not recover transactions after a crash"),
    NO_RECOVERY_AT_START(Severity.ERROR, "The server does not recover when it starts"),
    RECOVERY_TIME_LIMIT(Severity.ERROR, "The server may not wait for its recovery"),
    NO_RECOVERY_POOL(Severity.ERROR, "Recovery cannot reach a queue manager"),
    NO_RECOVERY_LOGIN(Severity.ERROR, "Recovery has no working login"),
    DEFAULT_NODE_ID(Severity.ERROR, "The server has no node id of its own"),
    SHARED_NODE_ID(Severity.ERROR, "Several servers share a node id"),
    STATE_NOT_KEPT(Severity.ERROR, "Saved state may not survive a restart"),
    PLAIN_POSTGRESQL_XA(Severity.ERROR, "A data source has PostgreSQL's own XA class"),
    RECOVERY_WAITS(Severity.ERROR, "Recovery after a crash has not finished"),
    ORPHANED_BRANCHES(Severity.ERROR, "Prepared transactions may have been left behind"),
    RECOVERY_SCAN_REFUSED(Severity.ERROR, "A database refuses recovery's scan"),
    RECOVERY_SCAN_FAILS(Severity.ERROR, "Recovery cannot connect to a queue manager"),
    ADAPTER_IN_EAR(Severity.ERROR, "The adapter is deployed inside an application"),
    NEVER_RECOVERED(Severity.ERROR, "The server never recovers a data source"),
    UNIQUE_NAME_REPEATED(Severity.ERROR, "Two databases share a uniqueName"),
    NON_DURABLE(Severity.ERROR, "A subscription is not durable"),
    COUNTS_FAILURES(Severity.WARNING, "A port cannot tell an outage from poison messages"),
    PROFILE_LEFT_OUT(Severity.WARNING, "A port ignores a value of the production profile"),
    PROPERTY_DROPPED(Severity.WARNING, "The server ignores a property"),
    SAVED_SETTINGS_INVALID(Severity.WARNING, "A port's saved settings are invalid"),
    RECONNECTION_ENDS(Severity.WARNING, "A port gives up reconnecting"),
    BEAN_VALUE_OVERRIDDEN(Severity.WARNING, "A bean's setting is overridden"),
    GROUP_PARTLY_READ(Severity.WARNING, "A port reads only part of a queue manager group"),
    CHANNEL_TOO_SMALL(Severity.WARNING, "A channel allows too few connections"),
    TRANSACTION_TIMEOUT(Severity.WARNING, "The transaction timeout is missing or too short"),
    RECOVERY_GUARD_OFF(Severity.WARNING, "The server has a setting that accepts lost work"),
    RELOAD_REQUIRED(Severity.WARNING, "The server's saved configuration is not active"),
    PLAIN_XA_DATA_SOURCE(Severity.WARNING, "A data source does not finish interrupted commits"),
    WRAPPED_POSTGRESQL_XA(Severity.WARNING, "A data source has the wrong wrapper for PostgreSQL"),
    DATA_SOURCE_SETTING(Severity.WARNING, "A data source has a wrong setting"),
    DATABASE_LOGIN_REFUSED(Severity.WARNING, "A database refuses a login"),
    BRANCH_OVERDUE(Severity.WARNING, "A transaction stays in doubt"),
    NO_SOCKET_TIMEOUT(Severity.WARNING, "A data source has no socket timeout"),
    NO_TLS(Severity.WARNING, "A connection has no TLS"),
    ANY_CERTIFICATE(Severity.WARNING, "The queue manager's name is not verified"),
    CERTIFICATE_NOT_VALID(Severity.WARNING, "A client certificate is not valid"),
    STATE_DIRECTORY_FULL(Severity.WARNING, "The disk of a state directory is full"),
    PRIVATE_NAME_MISSING(Severity.WARNING, "This version of the server lacks something that Backstop needs"),
    OLD_CLIENT(Severity.WARNING, "IBM's client is old"),
    NOT_DELIVERING(Severity.WARNING, "A port does not deliver"),
    PAUSED(Severity.WARNING, "An outage has paused a port"),
    NO_PORTS(Severity.WARNING, "The server has no listener port"),
    NO_ANSWER(Severity.WARNING, "Something did not answer the check"),
    JOURNAL_UNAVAILABLE(Severity.WARNING, "The journal is unavailable"),
    NOTHING_COMMITS(Severity.WARNING, "A port's set-up may fail every message"),
    EVERY_FAILURE_IS_POISON(Severity.WARNING, "Every failure counts as poison"),
    UNCOMMITTED_SENDS(Severity.WARNING, "An application does not commit its sends"),
    MESSAGES_FAIL(Severity.NOTE, "Messages have failed"),
    JPA_IN_BATCHES(Severity.NOTE, "A bean with JPA gets no batches"),
    UNKNOWN_EXCEPTION(Severity.NOTE, "A listed exception is unknown"),
    DATA_SOURCE_NOT_VERIFIED(Severity.NOTE, "A data source may not commit together with its messages"),
    DATABASE_DOWN(Severity.NOTE, "A database is unreachable"),
    TIMEOUT_NOT_APPLIED(Severity.NOTE, "A new transaction timeout is not active yet"),
    RETRYING(Severity.NOTE, "A port waits at a failed message"),
    SERVER_GONE(Severity.NOTE, "A server has fallen silent"),
    QUEUE_FILLING(Severity.NOTE, "An input queue is nearly full"),
    SUBSCRIPTION_ACCESS(Severity.NOTE, "A port cannot fully use its subscription's queue"),
    ORDER_IMPLIED(Severity.NOTE, "A poison message would hold up a whole port"),
    SHARED_BACKOUT_QUEUE(Severity.NOTE, "Several queues share a backout queue"),
    SEVERAL_READERS(Severity.NOTE, "A queue has several readers"),
    SETTINGS_PENDING(Severity.NOTE, "A saved setting is not active yet"),
    SETTINGS_DIFFER(Severity.NOTE, "A port's settings differ between servers"),
    MIXED_RELEASES(Severity.NOTE, "The releases differ"),
    CERTIFICATE_EXPIRING(Severity.NOTE, "A client certificate expires soon"),
    LOOPBACK_WITHOUT_TLS(Severity.NOTE, "A connection on this host has no TLS");

    private final Severity severity;
    private final String problem;

    /** @param problem the heading, which holds for every finding of the rule */
    Rule(Severity severity, String problem) {
        this.severity = severity;
        this.problem = problem;
    }

    public Finding of(String subject, String text, String remedy) {
        return of(subject, text, Remedy.of(remedy));
    }

    public Finding of(String subject, String text, Remedy remedy) {
        return new Finding(severity, name(), subject, problem, text, remedy, "");
    }

    /** Returns whether a finding can have this rule. */
    public static boolean exists(String name) {
        return Stream.<Enum<?>[]>of(values(), Warning.Kind.values()).flatMap(Arrays::stream)
                .anyMatch(rule -> rule.name().equals(name));
    }
}
