// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.ra.inbound.Consumers.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Publications on which IBM's client throws, on a queue manager that checks authorities. Q1 is the topic's alias. */
@Tag("client")
@Tag("adapter")
class UnreadablePublicationsTest {

    private static final Original EMPTY_EXPIRY = Original.jms(273, "<Exp></Exp>");

    private final Site site = Site.secured("""
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            DEFINE QLOCAL(BOQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOQNAME(BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL) MNDURMDL(MODEL)
            DEFINE QALIAS(Q1) TARGTYPE(TOPIC) TARGET(NEWS)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ,SETALL)
            SET AUTHREC PROFILE(Q1) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,SETALL)
            SET AUTHREC PROFILE(NEWS) OBJTYPE(TOPIC) PRINCIPAL('app') AUTHADD(PUB,SUB,RESUME,SETALL)
            SET AUTHREC PROFILE(BOQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,PASSALL,BROWSE,INQ)
            """, "app", "secret");
    private final AdapterLog log = new AdapterLog();

    @AfterEach
    void close() {
        log.close();
        site.close();
    }

    private void grantManagedQueues() {
        site.queueManager().mqsc(
                "SET AUTHREC PROFILE('SYSTEM.MANAGED.**') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,INQ)");
    }

    private static TestBean bean(boolean xa) {
        TestBean.Handler nothing = (message, transaction) -> { };
        return xa ? TestBean.transacted("bean", nothing) : TestBean.withoutTransaction("bean", nothing);
    }

    private static Consumer<BackstopActivationSpec> subscription(boolean durable, boolean shared) {
        return spec -> {
            spec.setSubscriptionDurability(durable ? "Durable" : "NonDurable");
            spec.setSharedSubscription(String.valueOf(shared));
            spec.setClientId(durable ? "server" : null);
            spec.setSubscriptionName(durable || shared ? "news" : null);
        };
    }

    private void awaitCommitted(ListenerPortMXBean port, int count) {
        await().until(() -> port.getCommitted() == count || !port.getStoppedBy().isEmpty());
        assertThat(port.getReason()).isEmpty();
    }

    private List<QueuedMessage> moved() {
        return site.queueManager().queue("BOQ").browse();
    }

    private void assertMovedAndLogged() {
        await().untilAsserted(() -> assertThat(moved()).singleElement().satisfies(message -> {
            assertThat(new String(message.data(), StandardCharsets.ISO_8859_1)).contains("<Exp></Exp>", "0123456789");
            String id = "ID:" + HexFormat.of().formatHex(message.descriptor().messageId());
            assertThat(log.lines()).anyMatch(line -> line.contains(id) && line.contains("NumberFormatException"));
        }));
    }

    @ParameterizedTest
    @CsvSource({"ASF, true, false, false, 1", "ASF, false, false, false, 3", "ASF, true, true, false, 3",
        "ASF, false, false, true, 1", "ASF, true, true, true, 1", "NON_ASF, true, false, false, 1",
        "NON_ASF, false, true, false, 1", "NON_ASF, true, false, true, 3", "NON_ASF, false, true, true, 3"})
    void isMovedWithoutAThresholdAndLoggedWithIdAndCause(Consumers consumer, boolean xa, boolean durable,
                                                         boolean shared, int sessions) throws Exception {
        grantManagedQueues();
        TestBean bean = bean(xa);
        ListenerPortMXBean port = site.subscribe("port", bean, "news", consumer.with(subscription(durable, shared)
                .andThen(spec -> spec.setMaximumSessions(String.valueOf(sessions)))));

        put(site, Original.text("before"), EMPTY_EXPIRY, Original.text("behind"));

        awaitCommitted(port, 2);
        assertMovedAndLogged();
        assertThat(bean.seen()).containsExactlyInAnyOrder(new TestBean.Seen("before", 1, false),
                new TestBean.Seen("behind", 1, false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSessionThatNeverRollsBackKeepsItsSubscription(boolean durable) throws Exception {
        grantManagedQueues();
        TestBean bean = TestBean.withoutTransaction("bean", (message, transaction) -> {
            if (message.getBody(String.class).equals("fails")) {
                throw new IllegalStateException("no such customer");
            }
        });
        ListenerPortMXBean port = site.subscribe("port", bean, "news", Consumers.NON_ASF.with(
                subscription(durable, false).andThen(spec -> spec.setNonASFRollbackEnabled("false"))
                        .andThen(spec -> spec.setMaximumRetries("-1"))));

        put(site, EMPTY_EXPIRY, Original.text("fails"), Original.text("behind"));

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("fails", "behind"));
        assertMovedAndLogged();
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    @ParameterizedTest
    @CsvSource({"ASF, true, 3", "NON_ASF, false, 1"})
    void eachDamagedPublicationIsDeliveredOrMovedOnceAndEachGoodOneIsDeliveredOnce(Consumers consumer, boolean xa,
                                                                                   int sessions) throws Exception {
        grantManagedQueues();
        site.queueManager().mqsc("ALTER QMODEL(MODEL) BOTHRESH(20)"); // for a body that only fails in the bean
        TestBean bean = bean(xa);
        ListenerPortMXBean port = site.subscribe("port", bean, "news", consumer.with(spec -> {
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setMaximumRetries("-1");
        }));
        DamagedMessages damaged = new DamagedMessages(Long.getLong("backstop.seed", 1) * 100 + sessions);
        int count = Integer.getInteger("backstop.damaged", 20);
        List<TestBean.Seen> good = new ArrayList<>();

        for (int i = 1; i <= count; i++) {
            // A member of a group cannot be published.
            put(site, damaged.next().with(fields -> fields.messageFlags = 0), Original.text("good " + i));
            good.add(new TestBean.Seen("good " + i, 1, false));
        }

        await().until(() -> port.getCommitted() + moved().size() == 2L * count || !port.getStoppedBy().isEmpty());
        assertThat(port.getReason()).isEmpty();
        assertThat(bean.seen()).filteredOn(seen -> String.valueOf(seen.body()).startsWith("good "))
                .containsExactlyInAnyOrderElementsOf(good);
    }

    @Test
    void isLoggedWithItsIdWhenAnotherSessionMovesItFirst() throws Exception {
        grantManagedQueues();
        site.queueManager().mqsc("ALTER QMODEL(MODEL) BOTHRESH(1)");
        site.subscribe("port", bean(true), "news", spec -> spec.setMaximumSessions("4"));

        put(site, EMPTY_EXPIRY);

        assertMovedAndLogged();
    }

    @Test
    void withoutAuthorityForTheManagedQueueTheClientMovesItAtBothresh() throws Exception {
        site.queueManager().mqsc("ALTER QMODEL(MODEL) BOTHRESH(2)");
        ListenerPortMXBean port = site.subscribe("port", bean(true), "news", Consumers.NON_ASF.with(spec -> { }));

        put(site, EMPTY_EXPIRY, Original.text("behind"));

        awaitCommitted(port, 1);
        assertThat(moved()).hasSize(1);
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0372W")).singleElement().asString()
                .contains("2035", "GET, BROWSE and INQ on that queue");
    }

    @Test
    void withNeitherAuthorityNorThresholdThePortStopsAndAGrantLetsItGoOn() throws Exception {
        TestBean bean = bean(true);
        ListenerPortMXBean port = site.subscribe("port", bean, "news", subscription(true, false));

        put(site, EMPTY_EXPIRY, Original.text("behind"));

        await().until(() -> port.getState().equals("STOPPED"));
        assertThat(port.getReason()).contains("NumberFormatException", "BOTHRESH");
        assertThat(moved()).isEmpty();

        grantManagedQueues();
        port.start();

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("behind"));
        assertMovedAndLogged();
    }
}
