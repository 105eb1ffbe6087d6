// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.QueuedMessage;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** One command migrates a cell. Its output runs unedited, given the secrets. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("tools")
abstract class MigrationContract {

    static final String OUTPUT = "out/node1.server1/";

    OrderBackend backend;
    ServerProcess server;
    private ServerPorts ports;

    /** Starts {@link #server} and installs {@link #OUTPUT}. */
    abstract void install(Site site) throws Exception;

    Edition edition() {
        return Edition.JAKARTA;
    }

    @BeforeAll
    void migrate() throws Exception {
        backend = new OrderBackend(getClass().getSimpleName(), "returns");
        backend.queueManager().mqsc("""
                DEFINE QLOCAL(ORDERS.LEGACY)
                DEFINE QLOCAL(ORDERS.RETURNS)
                DEFINE CHANNEL(RETURNS.SVRCONN) CHLTYPE(SVRCONN) SSLCIPH(ANY_TLS12_OR_HIGHER) SSLCAUTH(REQUIRED)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('returns') AUTHADD(CONNECT,INQ)
                SET AUTHREC PROFILE('ORDERS.**') OBJTYPE(QUEUE) PRINCIPAL('returns') AUTHADD(PUT,INQ)
                """);
        Path cell = WebSphereCell.create(backend.site(), backend.database().port());
        Site site = backend.site().with(edition());
        Migrate.run(cell.toString(),
                site.directory().resolve("out").toString(), "--target", edition().name());
        site.write(Files.readString(site.directory().resolve(OUTPUT + "secrets.env"))
                .replaceAll("MQ_NODE1_\\w+_PASSWORD=", "$0" + OrderBackend.PASSWORD)
                .replaceAll("MQ_(KEYS|TRUST)_PASSWORD=", "$0" + OrderBackend.STORE_PASSWORD)
                .replace("_SSLPEERNAME=", "_SSLPEERNAME=CN=QM1")
                .replace("MQ_DATABASE_PASSWORD=", "MQ_DATABASE_PASSWORD=db-secret")
                .replace("MQ_KEYS_FILE=", "MQ_KEYS_FILE=" + site.directory().resolve("orders.p12"))
                .replace("MQ_TRUST_FILE=", "MQ_TRUST_FILE=" + site.directory().resolve("trust.p12")), "server.env");
        site.move(OUTPUT + "drivers", "drivers"); // the scripts run in the site's directory
        install(site);
        ports = ServerPorts.of(server.java());
    }

    @AfterAll
    void stop() throws Exception {
        try (AutoCloseable last = backend; AutoCloseable second = server; AutoCloseable first = ports) {
            // closes whatever was started, also after a failed installation
        }
    }

    private ServerPort awaitState(String name, String state) {
        ServerPort port = ports.port(name);
        await().untilAsserted(() -> assertThat(port.state()).as(() -> port + port.text("Reason")).isEqualTo(state));
        return port;
    }

    private List<QueuedMessage> replies(String text) {
        return backend.messages("ORDERS.REPLY").stream()
                .filter(reply -> new String(reply.data(), Charset.forName("IBM500")).equals(text)).toList();
    }

    private QueuedMessage awaitReply(String text) {
        return await().alias(text).until(() -> replies(text), found -> found.size() == 1).get(0);
    }

    private void awaitStop(String port, String queue, int deliveries) {
        awaitState(port, "STOPPED");
        await().untilAsserted(() -> assertThat(backend.messages(queue))
                .extracting(message -> message.descriptor().backoutCount()).containsExactly(deliveries));
    }

    @Test
    void theOrderExampleReceivesRepliesAndStopsOnPoison() throws Exception {
        backend.send("ORDERS.IN", "A1,BOLT,5");
        assertThat(awaitReply("ACCEPTED A1").descriptor().priority()).isEqualTo(7);

        backend.send("ORDERS.IN", "P1,ANVIL,1");
        awaitStop("OrderPort", "ORDERS.IN", 3);
        assertThat(ports.port("OrderPort").text("StoppedBy")).isEqualTo("POISON");
        assertThat(backend.database().orders()).contains("A1").doesNotContain("P1");
        assertThat(replies("ACCEPTED P1")).isEmpty();
    }

    @Test
    void aBeanOfAnActivationSpecificationRepliesAsItsAliasAndStopsPastItsFailureCount() throws Exception {
        backend.send("ORDERS.RETURNS", "42");
        assertThat(awaitReply("RETURNED 42 by orders").descriptor().userIdentifier().strip()).isEqualTo("returns");

        backend.send("ORDERS.RETURNS", "no number");
        awaitStop("Returns", "ORDERS.RETURNS", 2);
    }

    @Test
    void anEjb20ModuleKeepsItsReferencesAndItsSelector() throws Exception {
        backend.send("queue:///ORDERS.LEGACY?priority=9", "L0,NUT,1");
        backend.send("ORDERS.LEGACY", "L1,NUT,1");

        awaitReply("ACCEPTED L1");
        await().untilAsserted(() -> assertThat(backend.database().orders()).contains("L1"));
        assertThat(backend.texts("ORDERS.LEGACY")).containsExactly("L0,NUT,1");
    }

    @Test
    void aWebModuleSendsThroughItsReferences() {
        assertThat(awaitReply("OPEN").descriptor().userIdentifier().strip()).isEqualTo("orders");
    }

    @Test
    void aBeanUsesIbmsClassesInjectionAndARelativeLookupAsItsVerdictSays() {
        awaitReply("IDIOMS ORDERS.REPLY CREATED com.ibm.mq.MQMessage true");
        assertThat(backend.site().directory().resolve(OUTPUT + "report.txt")).content()
                .contains("BSTP2400I shop.ear runs on " + (edition() == Edition.JAKARTA ? "Payara, " : "")
                        + "WildFly, Liberty");
    }

    @Test
    void aBeanGetsItsBoundEntryIsolationLevelNameBindingPropertyAndDataSource() {
        await().untilAsserted(() -> assertThat(backend.messages("ORDERS.REPLY"))
                .extracting(reply -> new String(reply.data(), Charset.forName("IBM500")))
                .contains("SETTINGS LIVE 42 c:/a=b true true"));
    }

    @Test
    void namesAndDescriptionsStayText() {
        assertThat(awaitState("Legacy $_{user.name}", "STARTED").text("SettingsInForce"))
                .contains("in $_{user.home}");
        await().untilAsserted(() -> assertThat(ports.port("OrderPort").text("SettingsInForce"))
                .contains("$HOME `pwd` it's \"a=b\": c\\d, (e) <f> #g"));
    }
}
