// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.SideConnections;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.QuickUsers;
import jakarta.resource.spi.ManagedConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A password from a file changes while the adapter runs. */
@Tag("client")
@Tag("adapter")
class ChangedPasswordTest {
    private static final String BEFORE = QuickUsers.line("app", "mqm", "old");
    private static final String AFTER = QuickUsers.line("app", "mqm", "the new one");
    private static final String MQSC = """
            DEFINE QLOCAL(Q1) BOTHRESH(2) BOQNAME(BOQ)
            DEFINE QLOCAL(BOQ)
            DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(OPTIONAL) ADOPTCTX(YES) FAILDLAY(0)
            ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
            ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MCAUSER('app')
            REFRESH SECURITY TYPE(CONNAUTH)
            """;

    @TempDir
    private Path directory;
    private Path secret;
    private Site site;

    @BeforeEach
    void start() throws IOException {
        secret = Files.writeString(directory.resolve("password"), "old\n");
        site = new Site(MQSC, EmbeddedQueueManager.named("QM1").mqsc(MQSC)
                .users(Files.writeString(directory.resolve("users"), BEFORE)).start());
        site.adapter().setUserName("app");
        site.adapter().setPasswordFile(secret.toString());
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void changeAtTheQueueManager() throws IOException {
        Files.writeString(directory.resolve("users"), AFTER);
        site.queueManager().mqsc("REFRESH SECURITY TYPE(CONNAUTH)");
    }

    @ParameterizedTest
    @CsvSource({"ASF, false", "MARKING, false", "NON_ASF, false", "ASF, true"})
    void aPortGoesOnAndMovesPoison(Consumers consumer, boolean fileLagsBehind) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            if (message.getBody(String.class).equals("bad")) {
                throw new IllegalStateException("no such customer");
            }
        });
        site.adapter().setQueueWatchInterval("0"); // so that only the move can be refused
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumRetries("5");
            spec.setRecoveryRetries("100");
        }));
        changeAtTheQueueManager();
        // The move would need no login on a connection that was kept from the start.
        SideConnections.abandon(ConnectionSettings.of(site.adapter(), null));
        if (!fileLagsBehind) {
            Files.writeString(secret, "the new one\n");
        }
        site.send("bad", "good");
        if (fileLagsBehind) {
            await().until(() -> site.queueManager().recorder().calls(Verb.MQCONN).stream()
                    .anyMatch(RecordedCall::failed));
            Files.writeString(secret, "the new one\n");
        }

        await().until(() -> port.getCommitted() == 1 && site.depth("Q1") == 0 && port.getState().equals("STARTED"));
        assertThat(site.bodies("BOQ")).containsExactly("bad");
    }

    @Test
    void aPoolReplacesConnectionsThatHaveTheOldPassword() throws Exception {
        BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
        factory.setResourceAdapter(site.adapter());
        ManagedConnection old = factory.createManagedConnection(null, null);
        assertThat(factory.matchManagedConnections(Set.of(old), null, null)).isSameAs(old);

        changeAtTheQueueManager();
        Files.writeString(secret, "the new one\n");

        assertThat(factory.matchManagedConnections(Set.of(old), null, null)).isNull();
        assertThatThrownBy(old::getXAResource).hasMessageContaining("2035");
        assertThat(factory.getInvalidConnections(Set.of(old)).contains(old)).isTrue();
        ManagedConnection fresh = factory.createManagedConnection(null, null);
        assertThat(fresh.getXAResource()).isNotNull();
        fresh.destroy();
        old.destroy();
    }

    @Test
    void anotherWayToLogInReplacesTheInheritedOne() {
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setTokenFile("token");
        assertThat(ConnectionSettings.of(spec, site.adapter()).properties()).containsEntry("userName", "")
                .doesNotContainKey("passwordFile");
        assertThat(ConnectionSettings.of(site.adapter(), null).withUser("other", "sesame").properties())
                .doesNotContainKey("passwordFile");
    }

    @Test
    void aPasswordFileWithoutAUserIsRefused() {
        site.adapter().setUserName(null);
        assertThatThrownBy(() -> site.activate("port", TestBean.transacted("bean", (message, transaction) -> { }),
                spec -> spec.setPasswordFile("secret"))).hasMessageContaining("requires userName");
    }
}
