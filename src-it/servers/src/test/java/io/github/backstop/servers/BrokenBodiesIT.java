// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.standard.ParsingBean;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the production profile, broken XML and JSON leave at their third failure, whatever parser a server has. */
@Tag("servers")
class BrokenBodiesIT {

    private static final List<String> PARSERS = List.of("DOM", "JAXB", "STAX", "JSONP", "JSONB");
    private static final String XML = "<?xml version=\"1.0\"?><order><customer>M\u00fcller</customer></order>";
    private static final String JSON = "{\"customer\":\"M\u00fcller\",\"lines\":[{\"quantity\":2}]}";

    private final ClientQueues queues = new ClientQueues("QM1", PARSERS.stream()
            .map("DEFINE QLOCAL(%1$s) BOQNAME(%1$s.BOQ)\nDEFINE QLOCAL(%1$s.BOQ)\n"::formatted)
            .collect(Collectors.joining()));
    private final Site site = Site.prepare("broken", System.getProperty("servers.client"), queues.port(), List.of());
    private final ReaderModule module = new ReaderModule("parsers", PARSERS.stream().collect(Collectors.toMap(
            parser -> parser, "listenerPort=%1$s queueName=%1$s profile=production"::formatted)), ParsingBean.class);

    @BeforeEach
    void writeModule() throws IOException {
        module.write(site);
    }

    @AfterEach
    void close() {
        queues.close();
    }

    @Test
    void onPayara() throws IOException {
        try (ServerProcess server = PayaraMicro.launch(site, site.guide("payara/first-port.asadmin", "micro.asadmin",
                "automatic-recovery=true", "automatic-recovery=false", "deploy orders.jar",
                "create-system-properties backstop.recovery.acceptLoss=true\ndeploy parsers.jar"))) {
            PayaraMicro.awaitStart(server);
            movesBrokenMessagesEarly(server);
        }
    }

    @Test
    void onWildFly() throws IOException {
        WildFly wildFly = new WildFly();
        try (ServerProcess server = wildFly.launch(site, "-Dejb.resource-adapter-name=backstop.rar")) {
            wildFly.configure(site, site.guide("wildfly/first-port.cli", "parsers.cli", "orders.jar", "parsers.jar"));
            movesBrokenMessagesEarly(server);
        }
    }

    @Test
    void onLiberty() throws IOException {
        site.write("""
                <server>
                  <featureManager><feature>jsonb-3.0</feature><feature>xmlBinding-4.0</feature></featureManager>
                  %s
                </server>""".formatted(module.eachBean(
                        "<jmsActivationSpec id='parsers/%s'><properties.backstop/></jmsActivationSpec>"::formatted)),
                Liberty.SERVER + "configDropins/overrides/parsers.xml");
        site.move("parsers.jar", Liberty.SERVER + "apps/parsers.jar");
        try (ServerProcess server = new Liberty().start(site, "orders.jar", "parsers.jar")) {
            movesBrokenMessagesEarly(server);
        }
    }

    private void movesBrokenMessagesEarly(ServerProcess server) throws IOException {
        for (String parser : PARSERS) {
            String good = parser.startsWith("JSON") ? JSON : XML;
            queues.send(parser, List.of(cut(good, 1), good, cut(good, 12), cut(good, 25), good));
        }
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            for (String parser : PARSERS) {
                ServerPort port = ports.port(parser);
                await().untilAsserted(() -> assertThat(port.number("Committed"))
                        .as(() -> port + ": " + port.text("Reason")).isEqualTo(2));
                assertThat(port.number("RolledBack")).as("%s", port).isEqualTo(3 * 3);
                assertThat(queues.depth(parser + ".BOQ")).as("%s", port).isEqualTo(3);
            }
        }
        assertThat(server.output()).contains("was moved to backout queue JSONB.BOQ, as its body is not well-formed");
    }

    private static String cut(String text, int characters) {
        return text.substring(0, text.length() - characters);
    }
}
