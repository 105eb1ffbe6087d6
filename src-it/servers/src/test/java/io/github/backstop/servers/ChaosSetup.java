// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The production set-up, with the booking beans and their shorter times in place of the sample and the
 * console. TLS is off, because the proxy must read the XA calls.
 */
record ChaosSetup(Site site, ChaosPool pool, List<String> libraries, Optional<Integer> auditPort) {
    private static final Path OWN = Path.of("src/test/resources/chaos");

    ChaosSetup(Site site, ChaosPool pool, List<String> libraries) {
        this(site, pool, libraries, Optional.empty());
    }

    /** Adds jdbc/audit, a database on this port, to Payara's commands for jdbc/shop. */
    static String withAudit(String commands, int port) {
        return commands + commands.replace("shop", "audit").replace("${ENV\\=DB_PORT}", String.valueOf(port));
    }

    /** {@link Command} gives them to each start of the server. */
    void writeVariables(int databasePort) {
        site.write("""
                BACKSTOP_HOME=%s
                MQ_ADDRESSES=127.0.0.1(%d)
                MQ_QUEUE_MANAGER=QM1
                MQ_CHANNEL=SYSTEM.DEF.SVRCONN
                MQ_USER=ledger
                MQ_PASSWORD=ledger
                DB_HOST=127.0.0.1
                DB_PORT=%d
                DB_NAME=%s
                DB_USER=%s
                DB_PASSWORD=%s
                """.formatted(site.directory(), site.mqPort(), databasePort, pool.product().databaseName,
                        DatabaseServer.USER, DatabaseServer.PASSWORD), "server.env");
    }

    /** @param first commands that this kind of Payara needs before the others */
    Path payara(String first) {
        String shipped = change(production("payara.asadmin"), ":ssl\\w+=\\S+?}", "",
                "profile=production", "$0:applicationName=chaos", "(?m)^deploy .*(console.war|sample.jar)\n", "");
        String database = pool.recommended() ? database("asadmin")
                : change(database("asadmin"), "(?<=--datasourceclassname )\\S+", pool.product().xaClass);
        return write(first + auditPort.map(port -> withAudit(database, port)).orElse(database) + shipped
                + read(OWN, "payara.asadmin"), "chaos.asadmin");
    }

    Path wildFly() {
        String shipped = change(production("wildfly.cli"), "(?m)^./config-properties=ssl.*\n", "",
                "(?m)^deploy .*\\.ear\n", "", "deploy/sample.jar", "chaos.jar",
                "(?m)^cd /\n", read(OWN, "wildfly.cli") + "$0");
        return write(database("cli") + shipped, "chaos.cli");
    }

    void liberty() {
        write(change(production("liberty.xml"), "\\s+ssl\\w+=\"[^\"]+\"", "",
                "profile=\"production\"", "$0 applicationName=\"chaos\"", "<application .*", "",
                "httpPort=\"9080\"", "httpPort=\"-1\"", "(?s)<basicRegistry>.*</basicRegistry>", "",
                "<feature>appSecurity.*", ""), Liberty.SERVER + "server.xml");
        write(database("xml"), Liberty.SERVER + "configDropins/defaults/database.xml");
        write(read(OWN, "liberty.xml"), Liberty.SERVER + "configDropins/overrides/chaos.xml");
    }

    /** The set-up has a file only where the server needs one of Backstop's data sources. */
    String database(String extension) {
        String file = pool.product() + "." + extension;
        String text = Files.exists(OWN.resolve(file)) ? read(OWN, file) : production(file);
        if (pool.product() != DatabaseProduct.MARIADB) {
            return text;
        }
        return change(text, "(?<=\\?)socketTimeout(\\\\?=)",
                "sslMode$1disable" + (extension.equals("xml") ? "&amp;" : "&") + "$0");
    }

    private Path write(String text, String destination) {
        return site.write(text.replace("/deploy", "").replace("deploy/", "").replace("jdbc/shop", "jdbc/ledger")
                .replaceAll("(maximumMessages(?:=\"?|:add\\(value=))1", "$1" + ChaosServer.BATCH), destination);
    }

    /** @param changes a pattern that must match, its replacement, the next pattern */
    private static String change(String text, String... changes) {
        String changed = text;
        for (int i = 0; i < changes.length; i += 2) {
            assertThat(changed).containsPattern(changes[i]);
            changed = changed.replaceAll(changes[i], changes[i + 1]);
        }
        return changed;
    }

    private static String production(String file) {
        return read(SetupFiles.path("production/" + file).getParent(), file);
    }

    private static String read(Path directory, String file) {
        try {
            return Files.readString(directory.resolve(file));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
