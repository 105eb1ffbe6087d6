// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.port.check.Finding.Severity;
import io.github.backstop.port.explain.Warning;
import java.util.Arrays;
import java.util.stream.Stream;

/** The rules beside those of {@link Warning.Kind}. Pipelines rely on the names. */
public enum Rule {

    REFUSED(Severity.ERROR),
    CRASH_RECOVERY_OFF(Severity.ERROR),
    RECOVERY_TIME_LIMIT(Severity.ERROR),
    NO_RECOVERY_POOL(Severity.ERROR),
    NO_RECOVERY_LOGIN(Severity.ERROR),
    DEFAULT_NODE_ID(Severity.ERROR),
    SHARED_NODE_ID(Severity.ERROR),
    STATE_NOT_KEPT(Severity.ERROR),
    PLAIN_POSTGRESQL_XA(Severity.ERROR),
    RECOVERY_WAITS(Severity.ERROR),
    ORPHANED_BRANCHES(Severity.ERROR),
    RECOVERY_SCAN_REFUSED(Severity.ERROR),
    RECOVERY_SCAN_FAILS(Severity.ERROR),
    ADAPTER_IN_EAR(Severity.ERROR),
    NEVER_RECOVERED(Severity.ERROR),
    UNIQUE_NAME_REPEATED(Severity.ERROR),
    NON_DURABLE(Severity.ERROR),
    COUNTS_FAILURES(Severity.WARNING),
    PROFILE_LEFT_OUT(Severity.WARNING),
    PROPERTY_DROPPED(Severity.WARNING),
    SAVED_SETTINGS_INVALID(Severity.WARNING),
    RECONNECTION_ENDS(Severity.WARNING),
    BEAN_VALUE_OVERRIDDEN(Severity.WARNING),
    GROUP_PARTLY_READ(Severity.WARNING),
    CHANNEL_TOO_SMALL(Severity.WARNING),
    TRANSACTION_TIMEOUT(Severity.WARNING),
    RECOVERY_GUARD_OFF(Severity.WARNING),
    RELOAD_REQUIRED(Severity.WARNING),
    PLAIN_XA_DATA_SOURCE(Severity.WARNING),
    WRAPPED_POSTGRESQL_XA(Severity.WARNING),
    DATA_SOURCE_SETTING(Severity.WARNING),
    DATABASE_LOGIN_REFUSED(Severity.WARNING),
    BRANCH_OVERDUE(Severity.WARNING),
    NO_SOCKET_TIMEOUT(Severity.WARNING),
    NO_TLS(Severity.WARNING),
    ANY_CERTIFICATE(Severity.WARNING),
    CERTIFICATE_NOT_VALID(Severity.WARNING),
    STATE_DIRECTORY_FULL(Severity.WARNING),
    PRIVATE_NAME_MISSING(Severity.WARNING),
    OLD_CLIENT(Severity.WARNING),
    NOT_DELIVERING(Severity.WARNING),
    PAUSED(Severity.WARNING),
    NO_PORTS(Severity.WARNING),
    NO_ANSWER(Severity.WARNING),
    JOURNAL_UNAVAILABLE(Severity.WARNING),
    NOTHING_COMMITS(Severity.WARNING),
    EVERY_FAILURE_IS_POISON(Severity.WARNING),
    UNCOMMITTED_SENDS(Severity.WARNING),
    MESSAGES_FAIL(Severity.NOTE),
    JPA_IN_BATCHES(Severity.NOTE),
    UNKNOWN_EXCEPTION(Severity.NOTE),
    DATA_SOURCE_NOT_VERIFIED(Severity.NOTE),
    DATABASE_DOWN(Severity.NOTE),
    TIMEOUT_NOT_APPLIED(Severity.NOTE),
    RETRYING(Severity.NOTE),
    SERVER_GONE(Severity.NOTE),
    QUEUE_FILLING(Severity.NOTE),
    SUBSCRIPTION_ACCESS(Severity.NOTE),
    ORDER_IMPLIED(Severity.NOTE),
    SHARED_BACKOUT_QUEUE(Severity.NOTE),
    SEVERAL_READERS(Severity.NOTE),
    SETTINGS_PENDING(Severity.NOTE),
    SETTINGS_DIFFER(Severity.NOTE),
    MIXED_RELEASES(Severity.NOTE),
    CERTIFICATE_EXPIRING(Severity.NOTE),
    LOOPBACK_WITHOUT_TLS(Severity.NOTE);

    private final Severity severity;

    Rule(Severity severity) {
        this.severity = severity;
    }

    public Finding of(String subject, String text, String remedy) {
        return new Finding(severity, name(), subject, text, remedy);
    }

    /** Returns whether a finding can have this rule. */
    public static boolean exists(String name) {
        return Stream.<Enum<?>[]>of(values(), Warning.Kind.values()).flatMap(Arrays::stream)
                .anyMatch(rule -> rule.name().equals(name));
    }
}
