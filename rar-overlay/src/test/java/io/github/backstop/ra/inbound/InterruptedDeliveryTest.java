// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.PendingBranches;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.ra.xa.BranchCompleter;
import io.github.backstop.ra.xa.PendingBranch;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port loses its queue manager after its get has prepared. The transaction manager never comes back for it. */
@Tag("client")
@Tag("slow")
class InterruptedDeliveryTest {
    private final Site site = new Site("DEFINE QLOCAL(Q1)\nDEFINE CHANNEL(PORTS) CHLTYPE(SVRCONN)");
    private final Wire wire = new Wire(site.queueManager().port());

    @BeforeEach
    void keepDecisionsOutOfTheHomeDirectory(@TempDir Path directory) {
        BranchCompleter.shared().stop(site.adapter());
        site.adapter().setStateDirectory(directory.toString());
        BranchCompleter.shared().start(site.adapter());
    }

    @AfterEach
    void close() {
        site.close();
        wire.close();
    }

    @ParameterizedTest
    @CsvSource({"ASF, COMMIT", "ASF, ROLLBACK", "NON_ASF, COMMIT", "NON_ASF, ROLLBACK", "MARKING, COMMIT",
        "MARKING, ROLLBACK"})
    void theBranchIsNamedUntilItEndsAsDecided(Consumers consumer, String outcome) throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            if (first.getAndSet(false)) {
                transaction.enlist(cuttingResource(outcome));
            }
        });
        site.start("orders", bean, consumer.with(spec -> {
            spec.setPort(String.valueOf(wire.port()));
            spec.setChannel("PORTS");
            spec.setRecoveryRetries("1000");
        }));
        site.send("one");

        await().untilAsserted(() -> assertThat(PendingBranches.at(wire.port())).singleElement()
                .extracting(PendingBranch::outcome, PendingBranch::owner).containsExactly(outcome, "port orders"));
        assertThat(site.queueManager().queue("Q1").browse()).singleElement().matches(message -> !message.available());
        site.queueManager().mqsc("START CHANNEL(PORTS)");
        await().until(() -> site.depth("Q1") == 0 && PendingBranches.at(wire.port()).isEmpty());
        site.send("two");

        site.awaitEmpty("Q1");
        assertThat(bean.bodies())
                .isEqualTo(outcome.equals("COMMIT") ? List.of("one", "two") : List.of("one", "one", "two"));
    }

    /** Prepares after the port's resource, begins the outage, and votes for the outcome. */
    private XAResource cuttingResource(String outcome) {
        return (XAResource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {XAResource.class},
                (self, method, arguments) -> {
                    if (method.getName().equals("prepare")) {
                        wire.cut();
                        site.queueManager().mqsc("STOP CHANNEL(PORTS) MODE(FORCE)");
                        if (outcome.equals("ROLLBACK")) {
                            throw new XAException(XAException.XA_RBINTEGRITY);
                        }
                    }
                    return XAResource.XA_OK;
                });
    }
}
