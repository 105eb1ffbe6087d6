// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.port.check.Finding.Severity;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.explain.Warning;
import java.util.Arrays;
import java.util.stream.Stream;

/** The rules beside those of {@link Warning.Kind}. Pipelines rely on the names. */
public enum Rule {

    REFUSED(Severity.ERROR, "A port cannot start",
            "The adapter has refused a bean, or the port has stopped because of its configuration."),
    CRASH_RECOVERY_OFF(Severity.ERROR, "The server does not recover transactions after a crash",
            "[Payara](transactions.md#payara) has automatic recovery turned off."),
    NO_RECOVERY_AT_START(Severity.ERROR, "The server does not recover when it starts",
            "[Liberty](transactions.md#open-liberty) lacks `recoverOnStartup=\"true\"`."),
    RECOVERY_TIME_LIMIT(Severity.ERROR, "The server may not wait for its recovery",
            "Payara lacks `-Dfish.payara.jts.RecoveryResynchTimeout=0`, or the server is GlassFish."),
    NO_RECOVERY_POOL(Severity.ERROR, "Recovery cannot reach a queue manager",
            "This [Payara](transactions.md#payara) instance has no enabled resource with an XA pool for the port's "
            + "queue manager."),
    NO_RECOVERY_LOGIN(Severity.ERROR, "Recovery has no working login",
            "On [WildFly](transactions.md#wildfly), a connection definition lacks its recovery login."),
    DEFAULT_NODE_ID(Severity.ERROR, "The server has no node id of its own",
            "Payara or WildFly lacks its own [node id](domains.md#node-ids)."),
    SHARED_NODE_ID(Severity.ERROR, "Several servers share a node id",
            "With `--fleet`: two running Payaras or WildFlys have the same [node id](domains.md#node-ids)."),
    STATE_NOT_KEPT(Severity.ERROR, "Saved state may not survive a restart",
            "The state directory of the adapter or of a data source is not writable, or lies in memory or in a "
            + "container's own file system. Payara Micro has no `--rootdir`."),
    PLAIN_POSTGRESQL_XA(Severity.ERROR, "A data source has PostgreSQL's own XA class",
            "A data source uses the driver's XA class in place of "
            + "[Backstop's](../../libraries/postgresql/README.md)."),
    RECOVERY_WAITS(Severity.ERROR, "Recovery after a crash has not finished",
            "[Recovery](transactions.md#while-payara-recovers) waits for a resource, or has died."),
    ORPHANED_BRANCHES(Severity.ERROR, "Prepared transactions may have been left behind",
            "Payara's recovery has [left prepared branches](transactions.md#recovery-has-left-branches-behind), or "
            + "they cannot be listed."),
    RECOVERY_SCAN_REFUSED(Severity.ERROR, "A database refuses recovery's scan",
            "A data source's user lacks the [recovery grants](../../libraries/jdbc/README.md#recovery-grants)."),
    RECOVERY_SCAN_FAILS(Severity.ERROR, "Recovery cannot connect to a queue manager",
            "On [WildFly](transactions.md#wildfly), recovery cannot connect with a connection definition's "
            + "recovery login."),
    ADAPTER_IN_EAR(Severity.ERROR, "The adapter is deployed inside an application",
            "Payara recovers automatically, and the port's adapter is [inside an "
            + "EAR](archives.md#an-ear-with-its-own-adapter)."),
    NEVER_RECOVERED(Severity.ERROR, "The server never recovers a data source",
            "An application on Payara [defines an XA data source](transactions.md#payara) itself."),
    UNIQUE_NAME_REPEATED(Severity.ERROR, "Two databases share a uniqueName",
            "Two data sources have one `uniqueName` for different addresses."),
    NON_DURABLE(Severity.ERROR, "A subscription is not durable",
            "A port has a [non-durable subscription](topics.md#a-managed-subscription), which loses its "
            + "publications at each stop."),
    COUNTS_FAILURES(Severity.WARNING, "A port cannot tell an outage from poison messages",
            "The port counts failures in place of [`retryFor`](retries.md), and no warning of `explain` says so "
            + "already."),
    PROFILE_LEFT_OUT(Severity.WARNING, "A port ignores a value of the production profile",
            "A value of [the production profile](retries.md#the-production-profile) cannot apply to the port."),
    PROPERTY_DROPPED(Severity.WARNING, "The server ignores a property",
            "Payara has saved a property that the standalone adapter or an administered object does not have. On a "
            + "connection pool, only a name close to a valid one is reported. On Liberty, it covers ports' objects, "
            + "destinations and connection factories; a name with a dot or a hyphen must be close to a valid one."),
    SAVED_SETTINGS_INVALID(Severity.WARNING, "A port's saved settings are invalid",
            "The port could not start again with its saved settings."),
    RECONNECTION_ENDS(Severity.WARNING, "A port gives up reconnecting",
            "The port would stop trying to reach its queue manager within a week."),
    BEAN_VALUE_OVERRIDDEN(Severity.WARNING, "A bean's setting is overridden",
            "On Liberty, a bean's `profile`, login or other connection property loses to the adapter's, which "
            + "Liberty copies to the port's object and to each connection factory. Another address or `queueManager` "
            + "fails the activation."),
    GROUP_PARTLY_READ(Severity.WARNING, "A port reads only part of a queue manager group",
            "The port reads one queue manager of a group."),
    CHANNEL_TOO_SMALL(Severity.WARNING, "A channel allows too few connections",
            "The ports need more instances than their [channel allows](doctor.md#channel-limits)."),
    TRANSACTION_TIMEOUT(Severity.WARNING, "The transaction timeout is missing or too short",
            "The server has no active timeout, as Payara until it boots with one, or `nonASFTimeout` takes more "
            + "than half of it."),
    RECOVERY_GUARD_OFF(Severity.WARNING, "The server has a setting that accepts lost work",
            "[`backstop.recovery.acceptLoss`](system-properties.md#recovery) has another value than `false`."),
    RELOAD_REQUIRED(Severity.WARNING, "The server's saved configuration is not active",
            "WildFly has saved changes that wait for a reload or restart."),
    PLAIN_XA_DATA_SOURCE(Severity.WARNING, "A data source does not finish interrupted commits",
            "A data source uses the driver's XA class without [Backstop's "
            + "wrapper](../../libraries/jdbc/README.md): any driver's on Payara, Derby's on WildFly, and MariaDB's "
            + "anywhere."),
    WRAPPED_POSTGRESQL_XA(Severity.WARNING, "A data source has the wrong wrapper for PostgreSQL",
            "`CompletingXADataSource` wraps PostgreSQL's driver, so a bean that [catches an SQL error](habits.md) "
            + "can lose its rows."),
    DATA_SOURCE_SETTING(Severity.WARNING, "A data source has a wrong setting",
            "Payara cannot load an XA pool's class, or ignores a property of one of Backstop's data sources; or "
            + "the wrapper refuses its settings."),
    DATABASE_LOGIN_REFUSED(Severity.WARNING, "A database refuses a login",
            "The last login of one of Backstop's data sources was refused. The warning ends when its pool opens a "
            + "connection."),
    BRANCH_OVERDUE(Severity.WARNING, "A transaction stays in doubt",
            "A [branch has been pending](transactions.md#a-branch-stays-pending) for a minute. A rollback does not "
            + "count while its database is down."),
    NO_SOCKET_TIMEOUT(Severity.WARNING, "A data source has no socket timeout",
            "Backstop's PostgreSQL data source has no `socketTimeout`."),
    NO_TLS(Severity.WARNING, "A connection has no TLS",
            "The port has no [`sslCipherSuite`](connections.md#set-up-tls)."),
    ANY_CERTIFICATE(Severity.WARNING, "The queue manager's name is not verified",
            "The port has TLS, but no [`sslPeerName`](connections.md#the-queue-managers-name)."),
    CERTIFICATE_NOT_VALID(Severity.WARNING, "A client certificate is not valid",
            "The port's client certificate has expired, or is not valid yet. Without `sslKeyAlias`, each key in "
            + "the store counts."),
    STATE_DIRECTORY_FULL(Severity.WARNING, "The disk of a state directory is full",
            "The file system of a state directory has less than 4 MiB free."),
    PRIVATE_NAME_MISSING(Severity.WARNING, "This version of the server lacks something that Backstop needs",
            "The server lacks a [private name](compatibility.md#private-names-of-other-products) that protects "
            + "messages, rows or logins. The warning lasts until the server restarts."),
    OLD_CLIENT(Severity.WARNING, "IBM's client is old",
            "IBM's client is older than 9.4."),
    NOT_DELIVERING(Severity.WARNING, "A port does not deliver",
            "A port is stopped, disconnected, stalled or missing."),
    PAUSED(Severity.WARNING, "An outage has paused a port",
            "Every delivery has failed, so the port [waits for the outage to end](retries.md#pauses)."),
    NO_PORTS(Severity.WARNING, "The server has no listener port",
            "No bean's port is deployed, so nothing was checked."),
    NO_ANSWER(Severity.WARNING, "Something did not answer the check",
            "A queue manager, a port or a server could not be asked within 40 seconds."),
    JOURNAL_UNAVAILABLE(Severity.WARNING, "The journal is unavailable",
            "The [journal](journal.md) of the server that answers is not open."),
    NOTHING_COMMITS(Severity.WARNING, "A port's set-up may fail every message",
            "A port has committed nothing since its deployment, and [shows signs of a wrong "
            + "set-up](check.md#a-port-that-has-committed-nothing)."),
    EVERY_FAILURE_IS_POISON(Severity.WARNING, "Every failure counts as poison",
            "`poisonExceptions` lists `RuntimeException`, `EJBException` or another class that a container's "
            + "wrapping matches."),
    UNCOMMITTED_SENDS(Severity.WARNING, "An application does not commit its sends",
            "An application has sent on a transacted session [without a commit or a "
            + "rollback](sending.md#sends-that-are-never-committed)."),
    MESSAGES_FAIL(Severity.NOTE, "Messages have failed",
            "Some messages keep failing, or the port has [committed nothing, but may be "
            + "healthy](check.md#a-port-that-has-committed-nothing)."),
    JPA_IN_BATCHES(Severity.NOTE, "A bean with JPA gets no batches",
            "`maximumMessages` is above 1, but a bean [gets no batches](tuning.md#batches) because it can see a "
            + "`persistence.xml`."),
    UNKNOWN_EXCEPTION(Severity.NOTE, "A listed exception is unknown",
            "The bean cannot load a class in `poisonExceptions` or `outageExceptions`."),
    DATA_SOURCE_NOT_VERIFIED(Severity.NOTE, "A data source may not commit together with its messages",
            "A data source [has no XA](transactions.md#a-database-without-xa) or no recovery, or relies on its "
            + "driver's error codes. That matters only if a bean writes to it. A PostgreSQL pool without XA can then "
            + "lose rows."),
    DATABASE_DOWN(Severity.NOTE, "A database is unreachable",
            "A database is unreachable, or does not answer within 10 seconds."),
    TIMEOUT_NOT_APPLIED(Severity.NOTE, "A new transaction timeout is not active yet",
            "Payara's transaction timeout has been changed since it booted."),
    RETRYING(Severity.NOTE, "A port waits at a failed message",
            "The port [keeps the order](retries.md#keep-the-order), and the other messages are queued behind the "
            + "failed one."),
    SERVER_GONE(Severity.NOTE, "A server has fallen silent",
            "A server fell silent. With XA, it may have left messages locked."),
    QUEUE_FILLING(Severity.NOTE, "An input queue is nearly full",
            "An input queue is [nearly full](signals.md#a-queue-that-fills)."),
    SUBSCRIPTION_ACCESS(Severity.NOTE, "A port cannot fully use its subscription's queue",
            "A [subscription's queue](topics.md) is unknown, or the port's user lacks a grant on it."),
    ORDER_IMPLIED(Severity.NOTE, "A poison message would hold up a whole port",
            "Each poison message [holds up the whole port](retries.md#keep-the-order), and `keepOrder` is not set."),
    SHARED_BACKOUT_QUEUE(Severity.NOTE, "Several queues share a backout queue",
            "Several queues or subscriptions of the checked ports have [one backout "
            + "queue](actions.md#where-a-resend-goes)."),
    SEVERAL_READERS(Severity.NOTE, "A queue has several readers",
            "Several ports or servers read the queue, so the [order](fleet.md#order-across-servers) is not kept."),
    SETTINGS_PENDING(Severity.NOTE, "A saved setting is not active yet",
            "The server's configuration has a value that the port [does not use "
            + "yet](listener-ports.md#changing-a-setting)."),
    SETTINGS_DIFFER(Severity.NOTE, "A port's settings differ between servers",
            "With `--fleet`: a port's settings for failing messages, such as `retryFor`, differ between servers."),
    MIXED_RELEASES(Severity.NOTE, "The releases differ",
            "The adapters, consoles and data source jars are not all of one release, or IBM's clients differ."),
    CERTIFICATE_EXPIRING(Severity.NOTE, "A client certificate expires soon",
            "The port's client certificate expires within 30 days."),
    LOOPBACK_WITHOUT_TLS(Severity.NOTE, "A connection on this host has no TLS",
            "The port has no `sslCipherSuite`, but its queue manager is on the same host.");

    private final Severity severity;
    private final String problem;
    private final String foundWhen;

    /**
     * @param problem   the heading, which holds for every finding of the rule
     * @param foundWhen Markdown for the manual; see {@link RuleDocumentation}
     */
    Rule(Severity severity, String problem, String foundWhen) {
        this.severity = severity;
        this.problem = problem;
        this.foundWhen = foundWhen;
    }

    Severity severity() {
        return severity;
    }

    String problem() {
        return problem;
    }

    String foundWhen() {
        return foundWhen;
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
