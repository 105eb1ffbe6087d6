// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.probe.EchoBean;
import io.github.backstop.servers.probe.MappedNameBean;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PayaraApplicationsIT extends ApplicationsContract {

    private final Payara payara = new Payara();

    @Override
    Set<ProbeBean> beans() {
        return ProbeBean.portable();
    }

    @Override
    void install(Site site) throws IOException {
        List<String> commands = new ArrayList<>();
        commands.add("create-resource-adapter-config" + properties(ProbeResource.ADAPTER) + " backstop");
        commands.add(Files.readString(OrderBackend.SETUP.resolve("payara.asadmin")));
        ProbeResource.ALL.forEach(resource -> commands.add(create(resource)));
        beans().forEach(bean -> commands.add("deploy " + bean.archive()));
        commands.add("deploy probe.war");
        commands.add("set configs.config.server-config.connector-service.class-loading-policy=global");
        commands.add("deploy websphere.war");
        commands.add("deploy " + site.add("backstop-no-rar.ear").getFileName());
        server = payara.launch(site);
        payara.multimode(site, site.write(backend.localize(String.join("\n", commands) + "\n"), "setup.asadmin"));
    }

    private static String create(ProbeResource resource) {
        String command = resource.isFactory()
                ? "create-connector-connection-pool --raname backstop --transactionsupport XATransaction"
                        + (resource.name().equals("evicting") ? " --steadypoolsize 0 --maxconnectionusagecount 1" : "")
                        + " --connectiondefinition jakarta.jms.%1$s%2$s %3$s\n"
                        + "create-connector-resource --poolname %3$s jms/%3$s"
                : "create-admin-object --raname backstop --restype jakarta.jms."
                        + (resource.isCastable() ? "Destination --classname io.github.backstop.ra.Backstop" : "")
                        + "%s%s jms/%s";
        return command.formatted(resource.type(), properties(resource.properties()), resource.name());
    }

    private static String properties(String pairs) {
        return pairs.isEmpty() ? ""
                : " --property " + pairs.replace(":", "\\\\:").replaceAll("(=CN|=targetClient|;CCSID)=", "$1\\\\\\\\=")
                        .replace(' ', ':');
    }

    @Override
    int httpPort() {
        return payara.httpPort();
    }

    @Test
    void theTemporaryQueuesOfAKeptConnectionDoNotFillTheChannel() throws Exception {
        assertTemporaryQueuesDoNotFillTheChannel();
    }

    @Test
    void aBeanWithOnlyAMappedNameIsRefusedWithTheRemedy() throws IOException {
        Site site = backend.site();
        new Archive().classes("", MappedNameBean.class, EchoBean.class)
                .text("META-INF/glassfish-ejb-jar.xml", ProbeBean.PAYARA_BINDING.formatted(ProbeBean.MAPPED_NAME, ""))
                .write(site.directory().resolve("unbound.jar"));

        assertThatThrownBy(() -> payara.multimode(site, site.write("deploy unbound.jar\n", "unbound.asadmin")))
                .hasMessageContaining("Command deploy failed");
        await().untilAsserted(() -> assertThat(server.output().lines()).anyMatch(line ->
                line.contains("BSTP0101E unbound/") && line.contains("no queue is named")));
    }

    @Test
    void aPortWhoseBeanCannotBeCreatedWarnsAndIsStalled() throws Exception {
        awaitState(portOf(ProbeBean.UNRESOLVED), "STARTED");
        assertThat(Http.get(httpPort(), "/backstop/health")).contains("UP").doesNotContain("DOWN");

        backend.send(ProbeBean.UNRESOLVED.destination(), "waits");

        await().until(() -> portOf(ProbeBean.UNRESOLVED).text("Condition"), "STALLED"::equals);
        assertThat(server.output().lines().filter(line -> line.contains("UNRESOLVED")))
                .anyMatch(Pattern.compile("BSTP\\d+[WE]").asPredicate());
        await().untilAsserted(() ->
                assertThat(backend.texts(ProbeBean.UNRESOLVED.destination())).containsExactly("waits"));
    }
}
