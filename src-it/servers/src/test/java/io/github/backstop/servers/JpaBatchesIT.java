// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.accounts.Account;
import io.github.backstop.servers.accounts.AccountService;
import io.github.backstop.servers.accounts.PlainBean;
import io.github.backstop.servers.accounts.RefreshingBean;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An application for each place of a persistence.xml, with one port for maxMessages and one for maximumMessages. */
@Tag("databases")
class JpaBatchesIT {
    private static final int MESSAGES = 24;
    private static final String UNIT = "META-INF/persistence.xml";

    private enum Product { PAYARA, WILDFLY, LIBERTY }

    private enum Layout {
        WAR, WAR_LIBRARY, WAR_PLAIN, EAR, EAR_LIBRARY, EAR_OTHER_MODULE, EAR_PLAIN;

        boolean isWar() {
            return name().startsWith("WAR");
        }

        String file() {
            return this + (isWar() ? ".war" : ".ear");
        }

        boolean hasJpa() {
            return this != WAR_PLAIN && this != EAR_PLAIN;
        }

        boolean updatesAccounts() {
            return hasJpa() && this != EAR_OTHER_MODULE;
        }

        String singly() {
            return this + ".MAX";
        }

        String batched() {
            return this + ".MAXIMUM";
        }

        List<String> ports() {
            return List.of(singly(), batched());
        }

        Stream<String> idsOnLiberty() {
            return ports().stream().map(bean -> this + (isWar() ? "/" : "/listeners/") + bean);
        }
    }

    @ParameterizedTest
    @EnumSource
    void noUpdateIsLost(Product product, @TempDir Path scratch) throws Exception {
        List<String> ports = layouts().flatMap(layout -> layout.ports().stream()).toList();
        String definitions = "DEFINE QLOCAL(DEAD)\nALTER QMGR DEADQ(DEAD)\n" + ports.stream()
                .map("DEFINE QLOCAL(%1$s) BOTHRESH(0) BOQNAME(%1$s.BOQ)\nDEFINE QLOCAL(%1$s.BOQ)\n"::formatted)
                .collect(joining());
        try (ChaosDatabase database = new ChaosDatabase(); ClientQueues queues = new ClientQueues("QM1", definitions);
                ConsoleServer server = new ConsoleServer(site(product, queues.port(), scratch),
                        layouts().map(Layout::file).toList(), database.port())) {
            switch (product) {
                case PAYARA -> server.startPayara();
                case WILDFLY -> server.startWildFly();
                case LIBERTY -> server.startLiberty(layouts().flatMap(Layout::idsOnLiberty).toList());
            }
            ports.forEach(port -> server.process().awaitOutput("BSTP0001I port " + port + ":"));

            try (ServerPorts running = ServerPorts.of(server.process().java())) {
                assertUpdates(database, queues, running);
            }
            assertLog(server.process().output());
            assertCheck(server.console());
        }
    }

    private static Stream<Layout> layouts() {
        return Stream.of(Layout.values());
    }

    private static Site site(Product product, int mqPort, Path scratch) throws IOException {
        Site site = Site.prepare("JpaBatchesIT-" + product, "", mqPort, List.of());
        String unit = BeanDescriptors.persistence(product == Product.WILDFLY ? "java:/jdbc/shop" : "jdbc/shop");
        for (Layout layout : Layout.values()) {
            archive(layout, unit, scratch).write(site.directory().resolve(layout.file()));
        }
        return site;
    }

    private static Archive archive(Layout layout, String persistenceXml, Path scratch) throws IOException {
        String classes = layout.isWar() ? "WEB-INF/classes/" : "";
        Archive module = module(layout, classes);
        Archive application = layout.isWar() ? module : new Archive();
        Archive entities = new Archive().classes("", Account.class).text(UNIT, persistenceXml);
        Path jar = scratch.resolve("entities.jar");
        switch (layout) {
            case WAR, EAR -> module.classes(classes, Account.class).text(classes + UNIT, persistenceXml);
            case WAR_LIBRARY -> application.file("WEB-INF/lib/", entities.write(jar));
            case EAR_LIBRARY -> application.file("lib/", entities.write(jar));
            case EAR_OTHER_MODULE -> application.file("", entities.classes("", AccountService.class).write(jar));
            case WAR_PLAIN, EAR_PLAIN -> { }
        }
        return layout.isWar() ? application : application.file("", module.write(scratch.resolve("listeners.jar")));
    }

    private static Archive module(Layout layout, String classes) throws IOException {
        String descriptors = layout.isWar() ? "WEB-INF/" : "META-INF/";
        Class<?> bean = layout.updatesAccounts() ? RefreshingBean.class : PlainBean.class;
        return new Archive().classes(classes, bean)
                .text(descriptors + "ejb-jar.xml", BeanDescriptors.ejbJar(Stream.of(
                        BeanDescriptors.bean(layout.singly(), bean, "Container", "maxMessages=10 maxPoolDepth=1"),
                        BeanDescriptors.bean(layout.batched(), bean, "Container", "maximumMessages=10"))))
                .text(descriptors + "glassfish-ejb-jar.xml", BeanDescriptors.glassFish(layout.ports()))
                .file(descriptors, Path.of("src/test/resources/chaos/jboss-ejb3.xml"));
    }

    private static void assertLog(String log) {
        for (Layout layout : Layout.values()) {
            assertThat(log).contains("BSTP0106I port " + layout.singly() + ": maxMessages=10");
        }
        assertThat(Pattern.compile("BSTP0105W (port \\S+):.*persistence.xml").matcher(log).results()
                .map(match -> match.group(1))).hasSameElementsAs(portsAtRisk());
    }

    /** Findings about the server itself, such as its lack of TLS, are accepted. */
    private static void assertCheck(ConsoleAccess console) throws InterruptedException {
        JSONArray findings = new JSONObject(console.attempt("check --json").out()).getJSONArray("findings");
        List<String> noted = new ArrayList<>();
        Set<String> ofServer = new TreeSet<>();
        for (int i = 0; i < findings.length(); i++) {
            JSONObject finding = findings.getJSONObject(i);
            if (finding.getString("rule").equals("JPA_IN_BATCHES")) {
                noted.add(finding.getString("subject"));
            } else if (!finding.getString("subject").startsWith("port ")) {
                ofServer.add(finding.getString("rule"));
            }
        }
        assertThat(noted).containsExactlyInAnyOrderElementsOf(portsAtRisk());
        assertThat(console.run("check --accept " + String.join(",", ofServer))).contains("Passed");
    }

    private static List<String> portsAtRisk() {
        return layouts().filter(Layout::hasJpa).map(layout -> "port " + layout.batched()).toList();
    }

    private static void assertUpdates(ChaosDatabase database, ClientQueues queues, ServerPorts ports)
            throws SQLException {
        database.execute("create table account (id text primary key, balance int, version int)");
        Bank bank = new Bank(database, queues, ports);
        for (Layout layout : Layout.values()) {
            if (layout.updatesAccounts()) {
                for (String port : layout.ports()) {
                    assertThat(bank.updatesKept(port)).as(port).isEqualTo(MESSAGES);
                }
            }
        }
    }

    private record Bank(ChaosDatabase database, ClientQueues queues, ServerPorts ports) {
        /** The account has the port's name. */
        int updatesKept(String port) throws SQLException {
            database.execute("insert into account values ('" + port + "', 0, 1)");
            long commits = ports.port(port).number("Committed") + MESSAGES;
            queues.send(port, Collections.nCopies(MESSAGES, port));
            await().alias(port).until(() -> ports.port(port).number("Committed") == commits);
            return Integer.parseInt(database.query("select balance from account where id = ?", port).get(0));
        }
    }
}
