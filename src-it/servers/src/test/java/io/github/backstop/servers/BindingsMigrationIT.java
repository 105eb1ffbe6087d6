// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.migration.MigrateCommand;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Open Liberty itself says which binding is in force. The migrated applications must use the same queues. */
@Tag("tools")
class BindingsMigrationIT {
    private static final String OUTPUT = "out/server/";

    private static Site site;
    private static BoundApplications applications;
    private static List<String> onLiberty;

    @BeforeAll
    static void observeAndMigrate() throws Exception {
        site = Site.prepare("BindingsMigrationIT", "", FreePorts.one(), List.of());
        applications = new BoundApplications(site);
        try (ClientQueues queues = filledQueues(); ServerProcess server = new Liberty().launch(site)) {
            onLiberty = routes(queues, server);
        }
        site.write(String.join("\n", onLiberty), "routes.txt");
        assertThat(new CommandLine(new MigrateCommand()).execute(Stream.concat(
                Stream.of(Liberty.SERVER, "out").map(name -> site.directory().resolve(name).toString()),
                BoundApplications.ARCHIVES.stream().map(name -> "--ear=" + applications.archive(name)))
                .toArray(String[]::new))).isZero();
    }

    @Test
    void eachPlaceDecidesForSomeBeanAndTheVerdictHasNoDoubt() {
        assertThat(onLiberty).contains("NONE_NONE.DEFAULT mode=DEFAULT to out",
                "ALL_NONE.ARCHIVE.Q mode=ARCHIVE to ARCHIVE", "ALL_ALL.SERVER.Q mode=SERVER to SERVER",
                "MERGED.DROPIN mode=DEFAULT to DROPIN");
        assertThat(site.directory().resolve(OUTPUT + "report.txt")).content().doesNotContain("BSTP2401W");
    }

    @Test
    void payaraUsesTheSameQueues() throws Exception {
        Payara payara = new Payara();
        try (ClientQueues queues = filledQueues(); ServerProcess server = payara.launch(site)) {
            // one JVM for the script's hundreds of commands
            payara.configure(site, site.write("deploy backstop.rar\n"
                    + Files.readAllLines(site.directory().resolve(OUTPUT + "payara.sh")).stream()
                            .filter(line -> line.startsWith("asadmin "))
                            .map(line -> line.substring("asadmin ".length()) + "\n").collect(Collectors.joining())
                    + deployments(), "install.asadmin"));

            assertThat(routes(queues, server)).containsExactlyElementsOf(onLiberty);
        }
    }

    @Test
    void wildFlyUsesTheSameQueues() throws Exception {
        WildFly wildFly = new WildFly();
        try (ClientQueues queues = filledQueues(); ServerProcess server = wildFly.launch(site)) {
            wildFly.configure(site, site.write("deploy backstop.rar\n"
                    + Files.readString(site.directory().resolve(OUTPUT + "wildfly.cli")) + deployments(),
                    "install.cli"));

            assertThat(routes(queues, server)).containsExactlyElementsOf(onLiberty);
        }
    }

    @Test
    void aNewLibertyUsesTheSameQueues() throws Exception {
        Site next = Site.prepare("BindingsMigrationIT-new", "", site.mqPort(), List.of());
        next.move("backstop.rar", Liberty.SERVER + "backstop.rar");
        next.copy(site.directory().resolve(OUTPUT + "liberty-server.xml"), Liberty.SERVER + "server.xml");
        next.copy(site.directory().resolve(OUTPUT + "apps"), Liberty.SERVER + "apps");
        try (ClientQueues queues = filledQueues(); ServerProcess server = new Liberty().launch(next)) {
            assertThat(routes(queues, server)).containsExactlyElementsOf(onLiberty);
        }
    }

    private static String deployments() {
        return BoundApplications.ARCHIVES.stream().map(name -> "deploy " + OUTPUT + "apps/" + name + "\n")
                .collect(Collectors.joining());
    }

    /** Each input queue gets a message with its name. */
    private static ClientQueues filledQueues() {
        ClientQueues queues = new ClientQueues("QM1", EmbeddedQueueManager.named("QM1").port(site.mqPort())
                .mqsc(Stream.concat(applications.inputs.stream(), BoundApplications.OUTPUTS.stream())
                        .map(name -> "DEFINE QLOCAL('" + name + "')\n").collect(Collectors.joining())).start());
        applications.inputs.forEach(name -> queues.send(name, List.of(name)));
        return queues;
    }

    /** Returns where each bean has read and written. */
    private static List<String> routes(ClientQueues queues, ServerProcess server) {
        Supplier<List<String>> routes = () -> BoundApplications.OUTPUTS.stream()
                .flatMap(name -> queues.texts(name).stream().map(text -> text + " to " + name)).sorted().toList();
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() ->
                assertThat(routes.get()).as(server::output).hasSize(2 * applications.beans.size()));
        return routes.get();
    }
}
