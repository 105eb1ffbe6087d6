// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.ApplicationException;
import io.github.backstop.ra.server.PendingBranches;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestTransaction;
import io.github.backstop.ra.server.TransactionLog;
import io.github.backstop.ra.xa.PendingBranch;
import jakarta.jms.JMSContext;
import jakarta.resource.spi.ManagedConnection;
import jakarta.transaction.Status;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.JMException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server prepares a transaction's branches, and then calls neither commit nor rollback. */
class AbandonedBranchTest extends ReplyingSite {

    private final AdapterLog log = new AdapterLog();
    private final List<String> ids = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeLog() {
        log.close();
    }

    private TestBean abandonedOnce(int status, TestBean.Handler work) {
        return bean((message, transaction) -> {
            if (!message.getJMSRedelivered()) {
                ids.add(message.getJMSMessageID());
                transaction.abandonWith(status);
            }
            work.handle(message, transaction);
        });
    }

    @ParameterizedTest
    @CsvSource({"ASF, true", "MARKING, false", "NON_ASF, true"})
    void afterARollbackTheDeliveryHasFailedAndAllItsWorkIsUndone(Consumers consumer, String shares) throws Exception {
        managed.setShareDeliverySession(shares);
        site.sendTo("OTHER", "stock");
        TestBean bean = abandonedOnce(Status.STATUS_ROLLEDBACK, (message, transaction) -> {
            try (JMSContext context = factory.createContext()) {
                reply("OUT", context.createConsumer(context.createQueue("OTHER")).receiveBodyNoWait(String.class));
            }
        });

        ListenerPortMXBean port = deliver(bean, consumer.with(spec -> spec.setMaximumRetries("2")), "order");

        assertThat(port.getRolledBack()).isEqualTo(1);
        assertThat(site.bodies("OUT")).containsExactly("stock");
        assertThat(List.of("Q1", "OTHER", "OUT")).map(site::depth).containsExactly(0, 0, 1);
        assertWarned();
        assertThat(pending()).isEmpty();
    }

    @Test
    void anApplicationExceptionDoesNotHideTheRollback() throws Exception {
        TestBean bean = abandonedOnce(Status.STATUS_ROLLEDBACK, (message, transaction) -> {
            throw new ApplicationException("no stock");
        });

        deliver(bean, spec -> spec.setMaximumRetries("2"), "order");

        assertThat(bean.bodies()).containsExactly("order", "order");
    }

    @Test
    void theWarningNamesEachMessageOfABatch() throws Exception {
        site.send(numbered(3));

        ListenerPortMXBean port = site.activate("port", abandonedOnce(Status.STATUS_ROLLEDBACK,
                (message, transaction) -> { }), spec -> spec.setMaximumMessages("10"));

        await().until(() -> port.getCommitted() == 3 && site.depth("Q1") == 0);
        assertThat(ids).hasSize(3);
        assertWarned();
    }

    @Test
    void aSendOutsideADeliveryIsRolledBackToo() throws Exception {
        TestTransaction transaction = new TestTransaction().begin();
        transaction.abandonWith(Status.STATUS_ROLLEDBACK);
        reply("OUT", "from a servlet");

        transaction.commitAll();

        assertThat(site.depth("OUT")).isZero();
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP5050W connection factory"));
    }

    @ParameterizedTest
    @CsvSource({Status.STATUS_COMMITTED + ", true", Status.STATUS_UNKNOWN + ", true",
        Status.STATUS_ROLLEDBACK + ", false"})
    void withoutNewsOfARollbackTheBranchIsPendingUntilRecoveryEndsIt(int status, boolean registry) throws Exception {
        if (!registry) {
            site.server().offer(null);
        }
        ListenerPortMXBean port = start(abandonedOnce(status, (message, transaction) -> { }), spec -> { });
        site.send("order");

        await().until(() -> !ids.isEmpty() && port.getActiveSessions() == 0);

        assertThat(List.of(port.getCommitted(), port.getRolledBack())).containsOnly(0L);
        assertThat(site.queue("Q1").browse()).singleElement().matches(message -> !message.available());
        assertThat(pending()).singleElement().satisfies(branch -> {
            assertThat(branch.outcome()).isEqualTo("UNKNOWN");
            assertThat(branch.lastFailure()).contains("Restart the server");
        });
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP5051E")).singleElement().asString()
                .contains(ids);

        assertThat(port.getCondition()).isEqualTo("PROBLEM");
        assertThat(port.getProblem()).contains(ids).contains("locked");

        ManagedConnection recovery = managed.createManagedConnection(null, null);
        TransactionLog.recover(recovery.getXAResource());
        recovery.destroy();
        assertThat(port.getProblem()).isEmpty();
        assertThat(pending()).isEmpty();
    }

    private void assertWarned() {
        assertThat(log.lines()).anySatisfy(line -> assertThat(line).startsWith("BSTP5050W").contains(ids)
                .contains("may have committed"));
    }

    private List<PendingBranch> pending() throws JMException {
        return PendingBranches.matching(branch -> branch.owner().contains(ids.get(0)));
    }
}
