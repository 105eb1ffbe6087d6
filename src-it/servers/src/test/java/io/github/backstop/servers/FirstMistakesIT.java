// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Makes every {@link FirstMistake} in the shipped set-up of each server, and reads the overview and the log. */
@Tag("servers")
class FirstMistakesIT {

    private static final String PASSWORD = UUID.randomUUID().toString();
    private static final Path SETUP = Path.of("../../tools/distribution/src/dist/setup");
    private static final int LONGEST_LINE = 230;

    private final EmbeddedQueueManager queueManager = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
            QuickUsers.line("orders", "apps", PASSWORD)).port(0).mqsc("""
            %s
            ALTER QLOCAL(BACKOUT) BOTHRESH(2) BOQNAME(NO.SUCH.BOQ)
            DEFINE AUTHINFO(PASSWORDS) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES)
            ALTER QMGR CONNAUTH(PASSWORDS) CHLAUTH(DISABLED)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('orders') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE('**') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(ALLMQI)
            REFRESH SECURITY TYPE(CONNAUTH)""".formatted(each(one -> "DEFINE QLOCAL(" + one.name() + ")"))).start();
    private final Site site = Site.prepare("mistakes", "", queueManager.port(), List.of());

    @BeforeEach
    void writeArchives() throws IOException {
        site.add("backstop-no-rar.ear");
        for (FirstMistake mistake : FirstMistake.ALL) {
            mistake.writeJar(site, PASSWORD);
        }
    }

    @AfterEach
    void close() {
        queueManager.close();
    }

    @Test
    void onPayara() throws IOException {
        Payara payara = new Payara();
        site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "user.password");
        try (ServerProcess server = payara.launch(site)) {
            payara.multimode(site, site.write(setup("install.asadmin") + each(one -> """
                    create-admin-object --raname backstop --restype io.github.backstop.ra.BackstopListenerPort \
                    --enabled=%s --property %s lp/%s""".formatted(!one.equals(FirstMistake.DISABLED),
                            one.objectProperties("%s=%s", ":"), one.name()), FirstMistake.MISSING)
                    + each(one -> "deploy " + one.name() + ".jar")
                    + "create-file-user --passwordfile user.password --groups backstop-operator operator\n",
                    "mistakes.asadmin"));

            readOverviewAndLog(server, payara.httpPort(), "tick Enabled and save");
            isDocumented(server.output(), "MDB destination not specified");
        }
    }

    /** WildFly binds an object with enabled=false like any other. */
    @Test
    void onWildFly() throws IOException {
        WildFly wildFly = new WildFly();
        site.copy(WildFly.home(site).resolve("standalone"), "standalone");
        wildFly.addUser(site, "operator", PASSWORD, "backstop-operator");
        String objects = each(one -> """
                ./admin-objects=NAME:add(jndi-name=java:/lp/NAME, class-name=io.github.backstop.ra.BackstopListenerPort)
                %s""".formatted(one.objectProperties("./admin-objects=NAME/config-properties=%s:add(value=%s)", "\n"))
                .replace("NAME", one.name()), FirstMistake.MISSING, FirstMistake.DISABLED);
        try (ServerProcess server = wildFly.launch(site)) {
            wildFly.configure(site, site.write(setup("wildfly.cli").replace("cd /\n", objects + "cd /\n")
                    .replace("deploy sample.jar", each(one ->
                            "try\ndeploy " + one.name() + ".jar\ncatch\necho refused\nend-try")), "mistakes.cli"));

            readOverviewAndLog(server, wildFly.httpPort(), "admin-objects");
            isDocumented(server.output(), "WFLYEJB0006");
        }
    }

    /** Liberty cannot disable an object. */
    @Test
    void onLiberty() throws IOException {
        int httpPort = FreePorts.one();
        String elements = each(one -> """
                <adminObject jndiName="lp/%s"><properties.backstop.BackstopListenerPort %s/></adminObject>"""
                .formatted(one.name(), one.objectProperties("%s='%s'", " ")),
                FirstMistake.MISSING, FirstMistake.DISABLED)
                + each(one -> "<jmsActivationSpec id='%s/SampleBean'><properties.backstop/></jmsActivationSpec>"
                        .formatted(one.name()), FirstMistake.UNBOUND)
                + each(one -> "<application type='ejb' location='${BACKSTOP_HOME}/" + one.name() + ".jar'/>");
        site.write(setup("liberty.xml").replace("\"9080\"", "\"" + httpPort + "\"").replaceFirst(".*sample.jar.*", "")
                .replace("</server>", elements + "<executor coreThreads='20'/></server>"),
                Liberty.SERVER + "server.xml");
        site.write("BACKSTOP_HOME=" + site.directory() + "\nOPERATOR_PASSWORD=" + PASSWORD + "\n",
                Liberty.SERVER + "server.env");
        try (ServerProcess server = new Liberty().launch(site)) {
            readOverviewAndLog(server, httpPort, "adminObject");
            isDocumented(server.output(), "CNTR4015W");
        }
    }

    private void readOverviewAndLog(ServerProcess server, int httpPort, String remedyForAnObject) {
        ConsoleAccess console = new ConsoleAccess(httpPort, "operator", site.write(PASSWORD, "password"));
        await().pollInterval(Duration.ofSeconds(2)).ignoreExceptions().untilAsserted(() -> {
            String overview = console.get("").body();
            site.write(overview, "overview.html"); // beside the log, for whoever looks into a failure
            assertThat(FirstMistake.ALL).filteredOn(one -> !one.equals(FirstMistake.UNBOUND)).allSatisfy(mistake -> {
                assertThat(visibleCause(overview, mistake)).containsIgnoringCase(mistake.line())
                        .hasSizeLessThan(LONGEST_LINE).doesNotContain("Exception", "JMSWMQ", "SerialContext");
                assertThat(server.output().lines().filter(line -> line.matches(".*BSTP\\d+[WE].*")
                        && line.contains(mistake.name()))).anyMatch(line -> line.contains(mistake.line()));
            });
            assertThat(visibleCause(overview, FirstMistake.MISSING)).contains(remedyForAnObject);
        });
    }

    /** The adapter never hears of a bean without its binding, so the manual must lead from the server's own words. */
    private static void isDocumented(String output, String serversWords) throws IOException {
        assertThat(output).contains(serversWords);
        assertThat(Files.readString(Path.of("../../docs/guide/application.md"))).contains(serversWords);
    }

    private static String visibleCause(String overview, FirstMistake mistake) {
        return Stream.of(overview.split("data-port=\"(lp/)?")).filter(row -> row.startsWith(mistake.name()))
                .map(row -> row.split("<td class=\"fill\">", 2)[1].split("</summary>|</td>", 2)[0])
                .collect(Collectors.joining()).replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
    }

    private String setup(String file) throws IOException {
        return Files.readString(SETUP.resolve(file)).replace("1414", String.valueOf(site.mqPort()))
                .replace("deploy/", "");
    }

    private static String each(Function<FirstMistake, String> lines, FirstMistake... except) {
        return FirstMistake.ALL.stream().filter(one -> !List.of(except).contains(one)).map(lines)
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
