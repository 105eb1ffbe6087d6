// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.QuickUsers;
import io.github.backstop.testing.Waits;
import jakarta.jms.JMSSecurityException;
import jakarta.resource.spi.ManagedConnection;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.ObjectName;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the logins that two queue managers refuse, while everything in the adapter asks for connections. */
@Tag("client")
@Tag("adapter")
class AccountLockTest {
    private static final String RIGHT = QuickUsers.line("app", "mqm", "secret");
    private static final String CHANGED = QuickUsers.line("app", "mqm", "the new one");
    private static final String MQSC = """
            DEFINE QLOCAL(Q1)
            DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(OPTIONAL) ADOPTCTX(YES) FAILDLAY(0)
            ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
            ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MCAUSER('app')
            REFRESH SECURITY TYPE(CONNAUTH)
            """;

    /** Both instances of a pair answer here, which is the worst case. */
    enum Layout { HOST, LIST, TABLE, GROUP }

    @TempDir
    private Path directory;
    private final long began = System.nanoTime();
    private final List<EmbeddedQueueManager> managers = new ArrayList<>();
    private final BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
    private Site site;
    private Layout layout;

    private void arrange(Layout wanted, String... users) throws IOException {
        layout = wanted;
        for (int i = 0; i < 2; i++) {
            managers.add(EmbeddedQueueManager.named(layout == Layout.GROUP ? "QM" + (i + 1) : "QM1").mqsc(MQSC)
                    .users(Files.writeString(directory.resolve("users" + i), users[i])).start());
        }
        managers.get(1).recorder().start();
        site = new Site(MQSC, managers.get(0));
        site.adapter().setUserName("app");
        site.adapter().setPassword("secret");
        // queue managers of earlier tests may have had these ports
        String channel = "C" + Long.toHexString(began).toUpperCase(Locale.ROOT);
        managers.forEach(manager -> manager.mqsc("DEFINE CHANNEL(" + channel + ") CHLTYPE(SVRCONN)"));
        List<ClientChannel> entries = managers.stream().map(one -> ClientChannel.to(one).by(channel)).toList();
        switch (layout) {
            case HOST -> site.adapter().setChannel(channel);
            case LIST -> {
                site.adapter().setChannel(channel);
                site.adapter().setConnectionNameList("127.0.0.1(%d),127.0.0.1(%d)"
                        .formatted(managers.get(0).port(), managers.get(1).port()));
            }
            case TABLE -> useTable("QM1", List.of(entries.get(0).orAt(managers.get(1))));
            case GROUP -> useTable("*SHOP", entries.stream().map(entry -> entry.as("SHOP")).toList());
        }
        factory.setResourceAdapter(site.adapter());
    }

    private void useTable(String queueManager, List<ClientChannel> entries) throws IOException {
        new ClientChannelTable(entries).write(directory.resolve("table.json"));
        site.adapter().setCcdtURL(directory.resolve("table.json").toUri().toString());
        site.adapter().setQueueManager(queueManager);
    }

    @AfterEach
    void close() {
        site.close();
        managers.get(1).close();
    }

    private ListenerPortMXBean deploy(String name, TestBean bean) throws Exception {
        return site.activate(name, bean, spec -> {
            spec.setReadAllMembers(String.valueOf(layout == Layout.GROUP));
            spec.setRecoveryRetries("1000");
        });
    }

    private ListenerPortMXBean deploy(String name) throws Exception {
        return deploy(name, TestBean.transacted(name, (message, transaction) -> { }));
    }

    private MqConnections connections() {
        return new MqConnections(ConnectionSettings.of(site.adapter(), null));
    }

    /** A list without the name of a queue manager may be a group too. */
    private boolean mayHaveMembers() {
        return connections().settings().mayHaveMembers();
    }

    /** A pool, the console and recovery, each from several threads. Some fail and some do not. */
    private void askForConnections(ListenerPortMXBean port) throws Exception {
        QueueAccessMXBean access = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=QueueAccess,name=\"a\""), QueueAccessMXBean.class);
        List<ThrowingCallable> callers = List.of(() -> factory.createManagedConnection(null, null).destroy(),
                () -> port.browseMessages("INPUT", 1), port::getQueueDepths, () -> access.close(access.open(0)),
                () -> {
                    if (mayHaveMembers()) { // as a scan of recovery does
                        connections().alternativeQueueManagerIds();
                    }
                });
        Collections.nCopies(3, callers).stream().flatMap(List::stream)
                .map(caller -> CompletableFuture.supplyAsync(() -> catchThrowable(caller),
                        task -> new Thread(task).start())).toList().forEach(CompletableFuture::join);
    }

    private long refused() {
        return managers.stream().flatMap(manager -> manager.recorder().calls(Verb.MQCONN).stream())
                .filter(call -> call.reason() == CMQC.MQRC_NOT_AUTHORIZED).count();
    }

    /** A busy machine may have taken so long that the login of another minute is due. */
    private void assertRefused(long least, long most) {
        assertThat(refused()).isBetween(least, most + 2 * TimeUnit.NANOSECONDS.toMinutes(System.nanoTime() - began));
    }

    @ParameterizedTest
    @EnumSource
    void aDeploymentSendsTwoLoginsAndEachStartOne(Layout wanted) throws Exception {
        arrange(wanted, CHANGED, CHANGED);
        List<ListenerPortMXBean> ports = List.of(deploy("a"), deploy("b"), deploy("c"));
        askForConnections(ports.get(0));
        await().until(() -> ports.stream().allMatch(port -> port.getState().equals("RECOVERING")));
        assertRefused(2, 3); // 3 if the first start comes after the others' two logins

        long before = refused();
        for (ListenerPortMXBean port : ports) {
            port.stop();
        }
        await().until(() -> ports.stream().allMatch(port -> port.getState().equals("STOPPED")));
        ports.forEach(ListenerPortMXBean::start);
        await().until(() -> ports.stream().allMatch(port -> port.getState().equals("RECOVERING")));
        askForConnections(ports.get(0));
        assertRefused(before + 1, before + 1);
    }

    @ParameterizedTest
    @EnumSource
    void aPasswordChangeUnderLoadCostsTwoLoginsForEachMember(Layout wanted) throws Exception {
        arrange(wanted, RIGHT, RIGHT);
        CompletableFuture<Void> busy = new CompletableFuture<>();
        ListenerPortMXBean port = deploy("a", TestBean.transacted("a", (message, transaction) -> Waits.join(busy)));
        List<ManagedConnection> pool = new ArrayList<>();
        try {
            await().until(() -> port.getState().equals("STARTED"));
            for (int i = 0; i < 4; i++) {
                pool.add(factory.createManagedConnection(null, null));
            }
            for (int i = 0; i < 2; i++) {
                Files.writeString(directory.resolve("users" + i), CHANGED);
                managers.get(i).mqsc("REFRESH SECURITY TYPE(CONNAUTH)");
            }
            site.send(Collections.nCopies(10, "needs a session").toArray(String[]::new));
            askForConnections(port);
            Stream.concat(pool.stream(), pool.stream())
                    .forEach(old -> assertThatThrownBy(old::getXAResource).hasMessageContaining("2035"));
        } finally {
            busy.complete(null);
            for (ManagedConnection old : pool) {
                old.destroy();
            }
        }
        assertRefused(2, mayHaveMembers() ? 4 : 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"LIST", "TABLE"})
    void aRefusalIsNotTakenToTheStandby(Layout wanted) throws Exception {
        arrange(wanted, CHANGED, CHANGED);

        assertThatThrownBy(connections()::connection).isInstanceOf(JMSSecurityException.class);

        assertThat(refused()).isOne();
    }

    @Test
    void aMemberThatRefusesIsPausedWhileTheOtherIsRead() throws Exception {
        arrange(Layout.GROUP, RIGHT, CHANGED);
        ListenerPortMXBean port = deploy("a");
        await().until(() -> port.getState().equals("STARTED"));
        askForConnections(port);
        site.send("good");

        await().until(() -> port.getCommitted() == 1);
        assertThat(port.browseMessages("INPUT", 1)).isEmpty();
        assertRefused(2, 3);
        assertThat(port.getProblem()).contains("2035");
    }

    @Test
    void thePauseGivesIbmsErrorCodeAndEndsWithAnotherPassword() throws Exception {
        arrange(Layout.HOST, CHANGED, CHANGED);
        site.adapter().setPassword(null);
        site.adapter().setPasswordFile(Files.writeString(directory.resolve("password"), "secret").toString());
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(connections()::baseConnection).matches(e -> !MqConnections.isPausedLogin(e));
        }
        assertThatThrownBy(connections()::connection).isInstanceOf(JMSSecurityException.class)
                .hasFieldOrPropertyWithValue("errorCode", "JMSWMQ2013").hasMessageContaining("once a minute");

        Files.writeString(directory.resolve("password"), "the new one");

        connections().connection().close();
    }
}
