// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new topic or selector under the same name would make the client delete a durable subscription's backlog. */
@Tag("client")
class ChangedSubscriptionTest {
    private static final Map<String, String> NEW_SELECTOR = Map.of("messageSelector", "JMSPriority = 4");

    private final Site site = new Site("");
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });

    @TempDir
    private Path state;

    @BeforeEach
    void keepStateApart() {
        site.adapter().setStateDirectory(state.toString());
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"'', messageSelector, region <> 'Zürich'", "'', destination, news/#",
        "clientId=, messageSelector, JMSPriority = 4", "nonASFTimeout=200, destination, sport",
        "retryFor=60, destination, sport", "messageSelector=JMSPriority>1, messageSelector, ''"})
    void isRefusedWhilePublicationsWait(String setup, String property, String value) throws Exception {
        Map<String, String> usual = setup.isEmpty() ? Map.of() : Map.of(setup.split("=", 2)[0], setup.split("=", 2)[1]);
        subscribeAndLeave(usual, "one", "two", "three");

        ListenerPortMXBean refused = deploy(usual, Map.of(property, value));

        assertThat(refused.getStoppedBy()).isEqualTo("CONFIGURATION");
        assertThat(refused.getReason()).contains("has topic news/sport", "delete 3 messages", "new subscriptionName");
        site.deactivateAll();
        ListenerPortMXBean restored = deploy(usual, Map.of());
        await().until(() -> restored.getCommitted() == 3);
        assertThat(bean.bodies()).containsExactly("one", "two", "three");
    }

    @Test
    void startsIfNothingWaitsAndIsThenGuardedItself() throws Exception {
        subscribeAndLeave(Map.of());
        subscribeAndLeave(NEW_SELECTOR, "one");

        assertThat(deploy(Map.of(), Map.of()).getReason()).contains("selector JMSPriority = 4", "delete 1 message");
    }

    @Test
    void startsUnderANewName() throws Exception {
        subscribeAndLeave(Map.of(), "one");

        assertThat(deploy(NEW_SELECTOR, Map.of("subscriptionName", "sport2")).getState()).isEqualTo("STARTED");
    }

    @Test
    void startsAfterAnotherServerHasMadeTheChange(@TempDir Path otherState) throws Exception {
        subscribeAndLeave(Map.of());
        site.adapter().setStateDirectory(otherState.toString());
        subscribeAndLeave(NEW_SELECTOR, "one");
        site.adapter().setStateDirectory(state.toString());

        ListenerPortMXBean port = deploy(NEW_SELECTOR, Map.of());

        await().until(() -> port.getCommitted() == 1);
    }

    @Test
    void aQueueThatMayNotBeInquiredCountsAsABacklogUntilTheSubscriptionIsDeleted() throws Exception {
        subscribeAndLeave(Map.of(), "one");
        Matcher queue = Pattern.compile("(?m)^queue=(.*)").matcher(Files.readString(saved()));
        assertThat(queue.find()).isTrue();
        site.queueManager().faults().fail(Verb.MQOPEN, queue.group(1), CMQC.MQRC_NOT_AUTHORIZED);
        ListenerPortMXBean port = deploy(NEW_SELECTOR, Map.of());
        assertThat(port.getReason()).contains("delete any messages", "DELETE SUB");

        site.queueManager().faults().healAll();
        site.queueManager().mqsc("DELETE SUB('JMS:QM1:shop:sport')");
        port.start();

        await().until(() -> port.getState().equals("STARTED"));
    }

    @Test
    void aDamagedFileIsReportedAndReplaced() throws Exception {
        subscribeAndLeave(Map.of(), "one");
        Files.write(saved(), new byte[] {(byte) 0xff, 0});

        try (AdapterLog log = new AdapterLog()) {
            subscribeAndLeave(Map.of());

            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP0378W"));
        }
        assertThat(saved()).content().contains("topic=news/sport");
    }

    /** Never change the file. */
    @Test
    void theFirstStoredFormatIsRead() throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(NEWS.WAITING)");
        site.sendTo("NEWS.WAITING", "one");
        MqConnections connections = new MqConnections(ConnectionSettings.of(site.adapter(), null));
        String queueManagerId;
        try (Connection connection = connections.connection()) {
            queueManagerId = MqConnections.queueManagerId(connection);
        }
        LastSubscription last = new LastSubscription("port", Path.of("src/test/resources/subscriptions/format-1"),
                new LastSubscription.Wanted("shop", "sport", "news/sport", ""));

        assertThatThrownBy(() -> last.requireNoLoss(connections.side(queueManagerId), "QM1_2027-01-05_03.00.00"))
                .hasMessageContainingAll("selector region = 'Zürich'", "1 message on its queue NEWS.WAITING");
    }

    private Path saved() throws IOException {
        try (Stream<Path> files = Files.list(state.resolve("subscriptions"))) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    private void subscribeAndLeave(Map<String, String> values, String... backlog) throws Exception {
        assertThat(deploy(values, Map.of()).getState()).isEqualTo("STARTED");
        site.deactivateAll();
        site.publish("news/sport", backlog);
    }

    /** Returns the port when its start has ended. */
    private ListenerPortMXBean deploy(Map<String, String> values, Map<String, String> changes) throws Exception {
        ListenerPortMXBean port = site.activate("port", bean, Site.subscription("news/sport",
                Site.durable("shop", "sport", (BackstopActivationSpec spec) -> {
                    spec.giveAll(values);
                    spec.giveAll(changes);
                })));
        await().until(() -> port.getState().equals("STARTED") || port.getStoppedBy().equals("CONFIGURATION"));
        return port;
    }
}
