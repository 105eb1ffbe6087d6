// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Two subscribers on Open Liberty, whose user has only the grants of the manual's page on topics. */
@Tag("alerts")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class FailedPublicationIT {

    private static final List<String> SUBSCRIBERS = List.of("BILLING", "ARCHIVE");
    private static final String ROWS = "main tbody tr";
    private static final Pattern GRANT = Pattern.compile("SET AUTHREC .*? AUTHADD\\([A-Z,]+\\)");
    private static final String OTHER_OBJECTS = """
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE(ORDERS) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,INQ)
            SET AUTHREC PROFILE(ORDERS.BOQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            SET AUTHREC PROFILE(DEAD.LETTERS) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(BROWSE,PUT,PASSALL,INQ)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('press') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE(NEWS) OBJTYPE(TOPIC) PRINCIPAL('press') AUTHADD(PUB)
            """;
    private static final String ACCENTED_GRANTS = """
            SET AUTHREC PROFILE(%1$s) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            SET AUTHREC PROFILE(%1$s.BOQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            SET AUTHREC PROFILE(%1$s.TRASH) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,PUT,PASSALL,INQ)
            SET AUTHREC PROFILE(%1$s) OBJTYPE(QUEUE) PRINCIPAL('press') AUTHADD(PUT)
            """.formatted(AccentedPort.QUEUE);

    private Path directory;

    @Test
    void itRaisesTheAlertIsFoundByItsTextAndReturnsToItsSubscriberAlone() throws Exception {
        directory = Files.createTempDirectory(Installation.TARGET, "subscribers");
        try (EmbeddedQueueManager queueManager = startQueueManager();
                ShippedServer server = new ShippedServer(directory.resolve("server"), queueManager.port());
                Monitoring monitoring = new Monitoring(directory, server.port);
                Browser browser = Browser.open(directory.resolve("browser"))) {
            AccentedPort accented = new AccentedPort(directory, queueManager);
            queueManager.mqsc(ACCENTED_GRANTS);
            start(server, monitoring, accented.application());
            browser.visit(server.console());
            browser.type("#user", ShippedServer.OPERATOR);
            browser.type("#password", AccentedPort.PASSWORD, Keys.ENTER);
            browser.awaitText(".heading", "2 stopped");
            for (String name : SUBSCRIBERS) {
                browser.visit(server.console() + "port?name=LP." + name);
                browser.awaitText("main", "SET AUTHREC");
                queueManager.mqsc(GRANT.matcher(browser.texts("main").get(0)).results().findFirst().orElseThrow()
                        .group());
                browser.click("[data-action=start]");
                browser.awaitText(".heading", "Started");
            }
            browser.visit(server.console());
            browser.awaitText(".heading", "4 ports, all started");

            Path outage = Files.createFile(directory.resolve("BILLING/outage"));
            publish(queueManager);
            browser.awaitText("[data-port='LP.BILLING'] [data-label='Backed out']", "1");
            browser.awaitText("[data-port='LP.ARCHIVE'] [data-label='Backed out']", "0");
            await().until(() -> monitoring.notifications().contains("backed_out firing NEWS.BOQ on QM1"));
            browser.photographForms("subscribers");

            Files.delete(outage);
            browser.type("#find", "krona", Keys.ENTER);
            browser.awaitText("#search", "Searched 1");
            browser.click(ROWS + " a");
            browser.awaitText("#cause", "unknown currency");
            browser.click(By.partialLinkText("Resend"));
            browser.click("[data-action=start-job]");

            await().until(() -> monitoring.notifications().contains("backed_out resolved NEWS.BOQ on QM1"));
            await().untilAsserted(() -> assertThat(SUBSCRIBERS).allSatisfy(name ->
                    assertThat(directory.resolve(name).resolve("booked")).hasContent("RATE-1")));

            try (JMSContext sender = connect(queueManager)) {
                accented.check(browser, server.console(), ShippedServer.OPERATOR, sender);
            }
        }
    }

    private static EmbeddedQueueManager startQueueManager() throws IOException {
        String page = Files.readString(Installation.TARGET.resolve("../../../docs/reference/topics.md"));
        String recipe = page.substring(page.indexOf("## A managed subscription")).split("```", -1)[1];
        return QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "", AccentedPort.PASSWORD), QuickUsers.line("press", "", Keycloak.SECRET))
                .mqsc(ShippedServer.queues() + recipe + OTHER_OBJECTS).start();
    }

    private void start(ShippedServer server, Monitoring monitoring, Path checks) throws IOException {
        for (String name : SUBSCRIBERS) {
            Files.createFile(Files.createDirectory(directory.resolve(name)).resolve("booked"));
        }
        server.set("metrics.token=" + Keycloak.SECRET, "webhook.url=" + monitoring.webhook(), "webhook.afterSeconds=1",
                "messages.edit=true");
        server.startLiberty("""
                <resourceAdapter id="backstop">
                  <properties.backstop channel="APP" userName="app" password="%s" queueWatchInterval="5"/>
                </resourceAdapter>
                <application type="ejb" location="%s"/>
                <application type="ejb" location="%s"/>
                <jmsActivationSpec id="checks/%s"><properties.backstop/></jmsActivationSpec>
                """.formatted(AccentedPort.PASSWORD, ShopApplication.writeSubscribers(directory, "news/#", SUBSCRIBERS),
                        checks, AccentedPort.QUEUE)
                + SUBSCRIBERS.stream()
                        .map("<jmsActivationSpec id='shop/%s'><properties.backstop/></jmsActivationSpec>"::formatted)
                        .collect(Collectors.joining()));
        server.awaitLiberty("shop");
    }

    private static JMSContext connect(EmbeddedQueueManager queueManager) throws JMSException {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        factory.setChannel("APP");
        return factory.createContext("press", Keycloak.SECRET);
    }

    private static void publish(EmbeddedQueueManager queueManager) throws JMSException {
        try (JMSContext context = connect(queueManager)) {
            Incident.producer(context, "RATE-1", "currency").send(context.createTopic("news/rates"), "the krona rises");
        }
    }
}
