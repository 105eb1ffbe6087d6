// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.xa.FailedScans;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.security.PasswordCredential;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which user connects, to a queue manager that requires a password. */
class SignOnTest {
    private static EmbeddedQueueManager queueManager;

    private final TestContainer container = new TestContainer(queueManager.port());
    private final BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();
    private final ConnectionFactory factory = container.deploy(managed);

    @BeforeAll
    static void start() {
        queueManager = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "mqm", "secret"), QuickUsers.line("other", "mqm", "sesame"))
                .mqsc("""
                        DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES) FAILDLAY(0)
                        ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
                        REFRESH SECURITY TYPE(CONNAUTH)
                        """).start();
    }

    @AfterAll
    static void stop() {
        queueManager.close();
    }

    @AfterEach
    void closePool() {
        container.close();
    }

    private void containerPasses(String user, String password) {
        PasswordCredential credential = new PasswordCredential(user, password.toCharArray());
        credential.setManagedConnectionFactory(managed);
        container.subject = new Subject();
        container.subject.getPrivateCredentials().add(credential);
    }

    private String userOf(AutoCloseable connection) throws Exception {
        connection.close();
        return container.last().getMetaData().getUserName();
    }

    @Test
    void blankAndNullUsersMeanTheConfiguredOne() throws Exception {
        container.adapter.setUserName("app");
        container.adapter.setPassword("secret");
        assertThat(userOf(factory.createContext(null, null, JMSContext.AUTO_ACKNOWLEDGE))).isEqualTo("app");
        assertThat(userOf(factory.createConnection(null, null))).isEqualTo("app");
        containerPasses("", "");
        assertThat(userOf(factory.createContext())).isEqualTo("app");
        assertThat(userOf(factory.createContext("other", "sesame"))).isEqualTo("other");
    }

    @Test
    void theContainersUserWinsOverTheApplications() throws Exception {
        containerPasses("other", "sesame");
        assertThat(userOf(factory.createConnection("app", "secret"))).isEqualTo("other");
    }

    @Test
    void aWrongPasswordIsASecurityExceptionEvenIfThePoolHasAUser() throws Exception {
        managed.setUserName("app");
        managed.setPassword("secret");
        containerPasses("app", "secret");
        factory.createConnection().close();
        assertThatThrownBy(() -> factory.createConnection("app", "guess")).hasMessageContaining("2035")
                .hasMessageNotContaining("guess").isInstanceOfSatisfying(JMSSecurityException.class,
                        refusal -> assertThat(refusal.getErrorCode()).isEqualTo("JMSWMQ2013"));
        assertThatThrownBy(() -> factory.createContext("app", null)).isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @Test
    void thePasswordFileReplacesTheContainersPasswordOnlyForItsOwnUser(@TempDir Path directory) throws Exception {
        container.adapter.setUserName("app");
        container.adapter.setPasswordFile(Files.writeString(directory.resolve("password"), "secret").toString());

        containerPasses("app", "outdated");
        assertThat(userOf(factory.createContext())).isEqualTo("app");
        containerPasses("other", "sesame");
        assertThat(userOf(factory.createContext())).isEqualTo("other");
        containerPasses("other", "secret");
        assertThatThrownBy(factory::createContext).isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @Test
    void aFailedScanOfWildFlyIsAFindingUntilItsLoginWorks(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "outdated");
        BackstopManagedConnectionFactory recovered = new BackstopManagedConnectionFactory();
        recovered.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        recovered.setUserName("app");
        recovered.setPasswordFile(password.toString());
        FailedScans.SHARED.clear();
        assertThatThrownBy(() -> recovered.createManagedConnection(null, null)).hasMessageContaining("2035");
        assertThat(FailedScans.SHARED.findings()).as("after a failure of the pool").isEmpty();

        FutureTask<ManagedConnection> scan = new FutureTask<>(() -> recovered.createManagedConnection(null, null));
        new Thread(scan, "Periodic Recovery").start();

        assertThatThrownBy(scan::get).hasMessageContaining("2035");
        assertThat(FailedScans.SHARED.findings()).singleElement().asString()
                .contains("RECOVERY_SCAN_FAILS", "as user app", "2035").doesNotContain("outdated");
        Files.writeString(password, "secret");
        assertThat(FailedScans.SHARED.findings()).isEmpty();
    }

    @Test
    void aSharedConnectionIsRefusedToAnotherUser() throws Exception {
        container.begin();
        factory.createConnection("app", "secret").close();
        assertThatThrownBy(() -> factory.createConnection("other", "guess")).isInstanceOf(JMSSecurityException.class)
                .hasMessageContaining("other credentials");
        container.rollback();
    }
}
