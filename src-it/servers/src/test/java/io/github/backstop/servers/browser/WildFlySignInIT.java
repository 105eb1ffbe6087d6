// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** WildFly from the shipped files, with the identity provider on https. */
@Tag("alerts")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class WildFlySignInIT {
    @Test
    void anOperatorFollowsALinkThroughSingleSignOn() throws Exception {
        Path directory = Files.createTempDirectory(Installation.TARGET, "wildfly");
        Certificate certificate = Certificate.create(directory, Keycloak.HOST);
        try (Keycloak keycloak = new Keycloak(directory, Optional.of(certificate));
                EmbeddedQueueManager queues = EmbeddedQueueManager.named("QM1").mqsc(ShippedServer.queues()).start();
                ShippedServer server = new ShippedServer(directory.resolve("server"), queues.port());
                Browser browser = Browser.open(directory.resolve("browser"))) {
            server.signInWith(keycloak, certificate);
            server.set("privacy.file=" + Files.writeString(directory.resolve("privacy"),
                    "mask pattern (DE|AT)\\d+\nallow originals"));
            server.set("messages.edit=true");
            AccentedPort accented = new AccentedPort(directory, queues);
            server.startWildFly(accented.application());
            keycloak.createRealm(server.console());
            browser.acceptAnyCertificate();

            SignIn.throughALink(browser, server.console(), "wildfly");

            browser.visit(server.console());
            browser.awaitText(".heading", "2 ports, all started");
            browser.awaitText("main", "BSTP2301W", "the whole match is hidden");
            browser.photographForms("overview-doubtful-mask");
            try (JMSContext sender = Installation.connect(queues)) {
                accented.check(browser, server.console(), ShippedServer.OPERATOR, sender);
            }
            assertThat(server.output()).doesNotContain("BSTP2623W");
        }
    }
}
