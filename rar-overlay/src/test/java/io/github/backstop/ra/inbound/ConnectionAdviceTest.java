// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice in a warning about connections fits its cause. */
@Tag("client")
@Tag("adapter")
class ConnectionAdviceTest {
    private static final String[] LOGIN = {"2035", "refused", "login", "password or token", "CHLAUTH", "CONNECT"};

    private final AdapterLog log = new AdapterLog();
    private final AdapterLog portLog = new AdapterLog("io.github.backstop.port");
    private final Site site = new Site("DEFINE QLOCAL(Q1)");

    @AfterEach
    void close() {
        site.close();
        log.close();
        portLog.close();
    }

    private static TestBean bean() {
        return TestBean.transacted("bean", (message, transaction) -> { });
    }

    private List<String> lines(String start) {
        return Stream.concat(log.lines().stream(), portLog.lines().stream()).filter(line -> line.startsWith(start))
                .toList();
    }

    /** Refusals are remembered by login, and the queue manager of another test may get the same port. */
    private void useOwnChannel() {
        String channel = "C" + Long.toUnsignedString(System.nanoTime(), 36);
        site.queueManager().mqsc("DEFINE CHANNEL('" + channel + "') CHLTYPE(SVRCONN)");
        site.adapter().setChannel(channel);
    }

    private void refuseLogins() {
        site.queueManager().mqsc("ALTER QMGR CHLAUTH(ENABLED)\nSET CHLAUTH('" + site.adapter().getChannel()
                + "') TYPE(ADDRESSMAP) ADDRESS('*') USERSRC(NOACCESS)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedLoginSaysWhatToCheck(boolean allMembers) throws Exception {
        useOwnChannel();
        refuseLogins();
        site.adapter().setQueueWatchInterval("86400");
        String name = "refused" + allMembers;
        if (allMembers) {
            String address = "127.0.0.1(" + site.queueManager().port() + ")";
            site.adapter().setConnectionNameList(address + "," + address);
        }

        ListenerPortMXBean port = site.activate(name, bean(), spec -> spec.setReadAllMembers("" + allMembers));
        await().until(() -> !lines("BSTP0013W port " + name).isEmpty());

        assertThat(lines("BSTP0013W port " + name).get(0)).contains(LOGIN);
        if (!allMembers) { // a member that never answered is not watched
            port.refreshWatchedQueues(0, 60_000);
            assertThat(lines("BSTP0159W port " + name)).first().asString().contains(LOGIN).doesNotContain("+inq");
        }
    }

    @Test
    void aRefusedSessionIsALoginButARefusedOpenIsNot() throws Exception {
        useOwnChannel();
        ConnectionSettings settings = ConnectionSettings.of(site.adapter(), null);
        try (Connection connection = new MqConnections(settings).connection()) {
            Session session = connection.createSession();
            site.queueManager().faults().fail(Verb.MQOPEN, "Q1", CMQC.MQRC_NOT_AUTHORIZED);
            refuseLogins();

            assertThat(new ProviderException("Q1", settings, catchThrowable(connection::createSession)).detail()
                    .whole())
                    .contains(LOGIN).contains("The queue manager refused the login");
            assertThat(new ProviderException("Q1", settings, catchThrowable(() ->
                    session.createConsumer(session.createQueue("Q1")))).detail().whole())
                    .contains("2035").doesNotContain("login");
        }
    }

    @Test
    void severalQueueManagersAreAWarningOnlyOnceAPortReadsJustOne() throws Exception {
        try (EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").mqsc("DEFINE QLOCAL(Q1)").start()) {
            String list = "127.0.0.1(" + site.queueManager().port() + "),127.0.0.1(" + second.port() + ")";
            site.adapter().setQueueManager("");
            site.adapter().setConnectionNameList(list);
            String warning = "BSTP0444W XA connections to queue manager at " + list;

            site.start("all", bean(), spec -> spec.setReadAllMembers("true"));
            assertThat(lines(warning)).isEmpty();

            site.start("one", bean(), spec -> { });
            assertThat(lines(warning)).singleElement().asString().contains("QM1, QM2", "readAllMembers=true");
        }
    }
}
