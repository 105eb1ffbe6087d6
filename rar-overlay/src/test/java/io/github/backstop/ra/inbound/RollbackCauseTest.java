// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.platform.recovery.DatabaseFault.CONNECTION_LOST;
import static io.github.backstop.platform.recovery.DatabaseFault.REFUSED;
import static io.github.backstop.platform.recovery.DatabaseFault.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.platform.recovery.DataSourceChannel;
import io.github.backstop.platform.recovery.DatabaseFault;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenWaitingGroup;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestTransaction;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A delivery rolls back, and its exception does not reach the port in the usual way. The test is the data source. */
class RollbackCauseTest extends ReplyingSite implements DataSourceChannel {
    private final List<String> channelCalls = new CopyOnWriteArrayList<>();
    private volatile Map<String, Throwable> notes = Map.of();
    private volatile long notedAt;
    private volatile ListenerPortMXBean port;

    RollbackCauseTest() {
        super(new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)"));
    }

    @BeforeEach
    void register() throws JMException {
        ManagementFactory.getPlatformMBeanServer().registerMBean(new StandardMBean(this, DataSourceChannel.class),
                new ObjectName(NAME + ",id=test"));
    }

    @AfterEach
    void unregister() throws JMException {
        ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(NAME + ",id=test"));
    }

    @Override
    public Map<String, Throwable> failuresSince(long nanoTime) {
        channelCalls.add("failures");
        return notedAt - nanoTime >= 0 ? notes : Map.of();
    }

    @Override
    public void rollBackAbandoned(int formatId, byte[] globalTransactionId) {
        channelCalls.add("rollback");
    }

    @Override
    public boolean hasTakenOverCommit(int formatId, byte[] globalTransactionId) {
        channelCalls.add("commit");
        return false;
    }

    @Test
    void aCaughtFailureToConnectOutlastsRetryForAndIsNeverPoison() throws Exception {
        port = start(catching(UNREACHABLE), spec -> {
            retryBriefly(spec);
            spec.setPoisonExceptions("java.sql.SQLException");
        });
        site.send("order");

        await().until(() -> port.getRolledBack() > 6 || port.getMoved() > 0);

        assertThat(port.getMoved()).isZero();
        assertThat(port.getLastFailure()).startsWith("java.sql.SQLException: seen by the data source");
    }

    @Test
    void aMessageThatBreaksItsOwnConnectionIsMovedWithThatCause() throws Exception {
        port = start(catching(CONNECTION_LOST), RollbackCauseTest::retryBriefly);
        site.send("order");

        await().until(() -> port.getMoved() == 1);

        assertThat(port.getLastFailure()).startsWith("java.sql.SQLException: seen by the data source");
    }

    @ParameterizedTest
    @EnumSource
    void aPortThatCountsStopsAtItsLimitWhateverWasCaught(DatabaseFault fault) throws Exception {
        port = start(catching(fault), spec -> {
            spec.setMaximumRetries("3");
            spec.setPoisonExceptions("state:08006");
        });
        site.send("order");

        await().until(() -> port.getState().equals("STOPPED") || port.getMoved() > 0);

        assertThat(List.of(port.getRolledBack(), port.getMoved(), port.getOutages())).containsExactly(3L, 0L, 0L);
    }

    @ParameterizedTest
    @CsvSource({"earlier, no exception left the bean", "own, java.lang.NumberFormatException",
        "server's, java.sql.SQLException"})
    void aNoteCountsOnlyInItsDeliveryAndOnlyIfNothingThrownGivesAReason(String exception, String cause)
            throws Exception {
        note(UNREACHABLE, "08001");
        port = start(bean((message, transaction) -> {
            transaction.setRollbackOnly();
            if (!exception.equals("earlier")) {
                note(UNREACHABLE, "08001");
                throw new IllegalStateException(exception.equals("own") ? new NumberFormatException()
                        : new RollbackException());
            }
        }), spec -> { });
        site.send("order");

        await().until(() -> port.getRolledBack() == 1);

        assertThat(port.getLastFailure()).startsWith(cause);
    }

    @ParameterizedTest
    @CsvSource({"flush, commit failed before prepare", "noted, prepare refused", "suppressed, prepare refused"})
    void failuresAtTheCommitAreGroupedAndListedByTheirOwnCauses(String way, String phrase) throws Exception {
        port = start(bean((message, transaction) -> failCommit(way, message.getBody(String.class), transaction)),
                spec -> {
                    spec.setRetryFor("600");
                    spec.setKeepOrder("false");
                    spec.setPoisonExceptions("state:23503");
                });
        site.send("23503", "23505", "23502");

        await().until(() -> port.getWaitingCount() + port.getMoved() == 3);

        assertThat(site.bodies("BOQ")).containsExactly("23503");
        assertThat(port.getWaitingGroups()).allMatch(group -> group.title().equals("java.sql.SQLException"))
                .extracting(OpenWaitingGroup::codes).containsExactlyInAnyOrder("SQL state 23505", "SQL state 23502");
        assertThat(port.getLastFailure()).startsWith(phrase + ": the bean returned").containsOnlyOnce("SQLException");
        assertThat(port.getFailuresByCause()).containsOnlyKeys(phrase, "none", "other");
        assertThat(port.getWaitingCauses()).containsOnlyKeys(phrase);
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "false, ''", "true, java.lang.SecurityException", "false, java.lang.SecurityException"})
    void theInterceptorsReportShowsItsRootCauseAndItsOuterClassStillMatches(boolean containerThrows, String poison)
            throws Exception {
        port = start(bean((message, transaction) -> {
            RuntimeException outer = new SecurityException("not booked", new ConnectException("refused"));
            port.reportFailure(message.getJMSMessageID(), outer.getClass().getName(),
                    "not booked; caused by " + outer.getCause(), "");
            transaction.setRollbackOnly();
            if (containerThrows) {
                throw outer;
            }
        }), spec -> {
            spec.setOutageDetection("true");
            spec.setPoisonExceptions(poison);
        });
        site.send("order");

        await().until(() -> poison.isEmpty() ? port.isPaused() : port.getMoved() == 1);

        assertThat(poison.isEmpty() ? port.getPauseCause() : port.getLastFailure())
                .startsWith("java.net.ConnectException: refused").contains("SecurityException: not booked");
        assertThat(port.getFailuresByCause()).containsOnlyKeys("java.net.ConnectException", "none", "other");
    }

    @Test
    void theChannelIsUsedOnlyAfterAFailure() throws Exception {
        port = deliver(bean((message, transaction) -> {
            if (message.getBody(String.class).equals("abandoned")) {
                transaction.abandonWith(Status.STATUS_ROLLEDBACK);
            }
        }), spec -> { }, "a", "b");
        assertThat(channelCalls).isEmpty();

        site.send("abandoned");

        await().until(() -> port.getRolledBack() == 1);
        assertThat(channelCalls).containsExactly("rollback", "failures");
    }

    @ParameterizedTest
    @CsvSource({"flush, 0", "prepare, 1"})
    void aFailedFlushIsLoggedAsAFailedDeliveryAndNotAsAnErrorOfTheServer(String way, int errors) throws Exception {
        try (AdapterLog log = new AdapterLog("io.github.backstop")) {
            port = start(bean((message, transaction) -> failCommit(way, "23505", transaction)),
                    spec -> spec.setMaximumRetries("1"));
            site.send("order");

            await().until(() -> log.lines().stream().anyMatch(line -> line.matches("(?s)BSTP0012W.*violated.*")));
            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0114E")).hasSize(errors);
        }
    }

    private void failCommit(String way, String sqlState, TestTransaction transaction) {
        SQLException answer = new SQLException("violated", sqlState);
        RollbackException ofServer = new RollbackException();
        if (way.equals("flush")) {
            transaction.beforeCompletion(transaction::setRollbackOnly);
            ofServer.initCause(answer);
        } else {
            transaction.afterEnd(transaction::setRollbackOnly);
            ofServer.addSuppressed(answer);
        }
        if (way.equals("noted")) {
            note(REFUSED, sqlState);
        } else {
            transaction.whenOver(answered -> {
                throw new IllegalStateException(ofServer);
            });
        }
    }

    private TestBean catching(DatabaseFault fault) {
        return bean((message, transaction) -> {
            note(fault, "08006");
            transaction.setRollbackOnly();
        });
    }

    private void note(DatabaseFault fault, String sqlState) {
        notes = Map.of(fault.name(), new SQLException("seen by the data source", sqlState));
        notedAt = System.nanoTime();
    }

    private static void retryBriefly(BackstopActivationSpec spec) {
        spec.setRetryFor("1");
        spec.setKeepOrder("false");
        spec.setRedeliveryDelay("300");
        spec.setMaximumRedeliveryDelay("300");
    }
}
