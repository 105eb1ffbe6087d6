// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.platform.LibertyFactory;
import io.github.backstop.platform.Product;
import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.port.check.Finding;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.QuickUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application has logged in itself, at a queue manager that requires a password. */
@Tag("client")
class FactoryLoginsTest {
    private final EmbeddedQueueManager queueManager = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
            QuickUsers.line("orders", "mqm", "secret")).mqsc("""
                    DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES) FAILDLAY(0)
                    ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
                    REFRESH SECURITY TYPE(CONNAUTH)""").start();
    private final ConnectionSettings withoutLogin = at(queueManager.port());
    private final List<LibertyFactory> configured = new ArrayList<>();
    private final FactoryLogins logins = new FactoryLogins(() -> configured);
    private final RecoveryGuard onPayara = new RecoveryGuard(FactoryLoginsTest::payara, Optional::empty);

    @AfterEach
    void stop() {
        RefusedPrepares.clear();
        queueManager.close();
    }

    @Test
    void libertyNeedsRecoveryAuthDataOnThatFactory() {
        configured.add(new LibertyFactory("jms/shipping", "", "", false));
        configured.add(new LibertyFactory("jms/elsewhere", "QM2", "", false));
        configured.add(new LibertyFactory("jms/billing", "", "billing", false));
        assertThat(fix(Product.LIBERTY, withoutLogin)).contains("<recoveryAuthData", "to jms/shipping in server.xml");

        configured.set(0, new LibertyFactory("jms/shipping", "", "", true));

        assertThat(fix(Product.LIBERTY, withoutLogin)).isEmpty();
    }

    @Test
    void aFactoryThatAnApplicationDefinesNeedsALoginOfItsOwn() {
        assertThat(fix(Product.LIBERTY, withoutLogin)).contains("userName and password");
        assertThat(fix(Product.LIBERTY, withoutLogin.withUser("orders", "outdated"))).isNotEmpty();
        assertThat(fix(Product.LIBERTY, withoutLogin.withUser("orders", "secret"))).isEmpty();
    }

    @Test
    void neitherWildFlyNorAQueueManagerThatIsDownIsRefused() {
        assertThat(fix(Product.WILDFLY, withoutLogin)).isEmpty();
        assertThat(fix(Product.PAYARA, at(FreePorts.one()))).isEmpty();
    }

    @Test
    void aPortThatWasRefusedOnPayaraDoesNotStartWhileTheLoginFails() {
        String refusal = onPayara.loginRefusal(withoutLogin).orElseThrow().getMessage();

        assertThat(refusal).contains("NO_RECOVERY_LOGIN", "give its pool the properties userName and password");
        assertThatThrownBy(() -> onPayara.requireFixed(refusal)).hasMessageContaining("NO_RECOVERY_LOGIN");
    }

    @Test
    void aChannelThatAdmitsTheFactoryNeedsNoLogin() {
        String refusal = onPayara.loginRefusal(withoutLogin).orElseThrow().getMessage();

        queueManager.mqsc("""
                ALTER AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(OPTIONAL)
                ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MCAUSER('orders')
                REFRESH SECURITY TYPE(CONNAUTH)""");

        assertThatCode(() -> onPayara.requireFixed(refusal)).doesNotThrowAnyException();
        assertThat(onPayara.loginRefusal(withoutLogin)).isEmpty();
    }

    private static ServerProperties payara() {
        Properties system = new Properties();
        system.setProperty("com.sun.aas.instanceRoot", "/srv/shop");
        return new ServerProperties(system, Map.of());
    }

    private String fix(Product server, ConnectionSettings factory) {
        return logins.gap(server, factory, withoutLogin.properties()).map(Finding::remedy).orElse("");
    }

    private static ConnectionSettings at(int port) {
        return new ConnectionSettings("127.0.0.1", port, "SYSTEM.DEF.SVRCONN", "QM1", "", "", "", "", "", "", Map.of());
    }
}
