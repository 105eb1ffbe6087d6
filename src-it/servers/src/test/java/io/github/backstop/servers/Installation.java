// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.booking.InvoicingBean;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An unpacked distribution with the production set-up's queue manager, database and bean, and an operator's shell. */
final class Installation implements AutoCloseable {

    static final String UPGRADING = "reference/upgrading.md";
    static final String RELEASE = System.getProperty("servers.version");
    private static final String PASSWORD = UUID.randomUUID().toString();
    private static final String STORE_PASSWORD = "store-secret";

    private final Site site;
    private final Site current;
    private final ChaosDatabase database;
    private final ClientQueues queues;
    private final Map<String, String> environment = new HashMap<>();
    private int commands;

    /** @param zip the release to install; the variable NEW names that of this build */
    Installation(String name, Path zip) throws IOException, SQLException {
        this(name, zip, STORE_PASSWORD, EmbeddedQueueManager.named("QM1"));
    }

    /** The same with another password for the key stores, and a queue manager that may have users. */
    Installation(String name, Path zip, String storePassword, EmbeddedQueueManager.Builder queueManager)
            throws IOException, SQLException {
        Path run = Site.prepare(name, "", 0, List.of()).directory();
        int mqPort = FreePorts.one();
        current = Distribution.unpack(run, mqPort);
        if (!zip.equals(Distribution.ZIP)) {
            // The last release had them in its only zip, so the upgrade asks for them.
            Distribution.addExtras(current);
        }
        new Command(run, "unzip", "unzip", "-q", zip).run();
        site = new Site(run.resolve(zip.getFileName().toString().replace("-dist.zip", "")), mqPort, List.of());
        SetupFiles.addOwn(site.directory());
        site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "operator.password");
        environment.putAll(Map.of("NEW", current.directory().toString(), "OPERATOR_PASSWORD", PASSWORD,
                "BACKSTOP_USER", "operator", "BACKSTOP_PASSWORD_FILE", site.write(PASSWORD, "password").toString()));
        change("examples/orders/setup/keys.sh", STORE_PASSWORD, quoted(storePassword));
        export("MQ_STORE_PASSWORD", storePassword);
        run("sh examples/orders/setup/keys.sh");
        queues = new ClientQueues("QM1", queueManager.port(mqPort)
                .keyStore(file("QM1.p12"), storePassword).trustStore(file("trust.p12"), storePassword)
                .mqscFile(file("setup/production/queues.mqsc")).start());
        database = new ChaosDatabase();
        // The body is not unique, so that a second delivery shows.
        database.execute("""
                create user shop; grant create on schema public to shop;
                create table invoice (body text constraint valid check (body not like 'bad%'), seconds_left integer);
                grant all on invoice to shop""");
        ChaosDatabase.copyDriver(file("deploy"));
        site.write(Files.readString(file("setup/production/settings.sh")).replace("(1414)", "(" + mqPort + ")")
                .replace("=5432", "=" + database.port()).replace("DB_NAME=shop", "DB_NAME=postgres"),
                "setup/production/settings.sh");
        new Archive().classes("", InvoicingBean.class).write(file("deploy/sample.jar"));
    }

    /** Gives this test a copy of a server, and puts its programs on the path. */
    Path install(String server) {
        Path home = site.copy(Site.server(server), server);
        run("find " + server + " -path '*/bin/*' -o -name nadmin | xargs chmod +x");
        putOnPath(home.resolve("bin"));
        if (server.equals("wildfly") || server.equals("liberty")) {
            environment.putAll(CurrentJava.ENVIRONMENT);
        }
        return home;
    }

    /** Its server liberty/usr/servers/production gets nothing but the port. */
    void installLiberty(int httpPort) {
        install("liberty");
        site.write("<server><httpEndpoint id='defaultHttpEndpoint' host='127.0.0.1' httpPort='" + httpPort
                + "' httpsPort='-1'/></server>", "liberty/usr/servers/production/configDropins/overrides/port.xml");
    }

    /** Also gives the bean the descriptors that it needs there. */
    void installWildFly(int managementPort) throws IOException {
        set("JBOSS_HOME", install("wildfly"));
        change("wildfly/bin/jboss-cli.xml", "<port>9990", "<port>" + managementPort);
        change("wildfly/bin/jboss-cli.xml", "</jboss-cli>",
                "<connection-timeout>120000</connection-timeout></jboss-cli>");
        ProductionPageIT.wildFlyDescriptors(site).classes("", InvoicingBean.class).write(file("deploy/sample.jar"));
    }

    /** Fills in this build's example for a server that the last release's guide has set up. */
    void describeTheGuidesServer() throws IOException {
        run("""
                cp -R "$NEW"/setup/example shop; mkdir shop/drivers
                cp deploy/sample.jar orders.p12 trust.p12 shop; cp deploy/postgresql.jar shop/drivers
                for name in MQ_PASSWORD MQ_STORE_PASSWORD DB_PASSWORD OPERATOR_PASSWORD; do
                  echo "$name='${!name}'"
                done > shop/secrets.env""");
        change(DescribedShop.FILE, "(1414)", "(" + site.mqPort() + ")");
        change(DescribedShop.FILE, "5432", String.valueOf(database.port()));
        change(DescribedShop.FILE, "databaseName: shop", "databaseName: postgres");
    }

    /** Puts a relay between the queue manager and the servers that start from now on. */
    Relay relayToQueueManager() throws IOException {
        Relay relay = new Relay(site.mqPort());
        change("setup/production/settings.sh", "(" + site.mqPort() + ")", "(" + relay.port() + ")");
        return relay;
    }

    void putOnPath(Path directory) {
        set("PATH", directory + ":" + System.getenv("PATH"));
    }

    void set(String variable, Object value) {
        environment.put(variable, value.toString());
    }

    void change(String file, String shipped, String own) throws IOException {
        String text = Files.readString(file(file));
        assertThat(text).as(file).contains(shipped);
        Files.writeString(file(file), text.replace(shipped, own));
    }

    /** Edits a variable's line in settings.sh, which may be a comment so far. */
    void export(String variable, String value) throws IOException {
        Path settings = file("setup/production/settings.sh");
        Matcher line = Pattern.compile("(?m)^(# )?export " + variable + "=.*").matcher(Files.readString(settings));
        assertThat(line.find()).as("settings.sh has " + variable).isTrue();
        Files.writeString(settings,
                line.replaceFirst(Matcher.quoteReplacement("export " + variable + "=" + quoted(value))));
    }

    static String quoted(String value) {
        return "'" + value.replace("'", "'\\''") + "'";
    }

    /** Returns the shell commands under a heading of this build's manual. */
    List<String> page(String page, String heading) throws IOException {
        return commands(Path.of("../../docs", page), heading);
    }

    /** The same from the manual of the installed release. */
    List<String> installedPage(String page, String heading) throws IOException {
        return commands(file("docs/" + page), heading);
    }

    private static List<String> commands(Path page, String heading) throws IOException {
        List<String> found = new ArrayList<>();
        boolean inBlock = false;
        for (String line : Files.readAllLines(page).stream()
                .dropWhile(text -> !text.matches("#+ " + heading)).skip(1).takeWhile(text -> !text.startsWith("#"))
                .toList()) {
            if (line.startsWith("```")) {
                inBlock = line.equals("```sh");
            } else if (inBlock) {
                found.add(line);
            }
        }
        assertThat(found).as("commands under " + heading).isNotEmpty();
        return found;
    }

    String run(String script) {
        Command command = shell(script);
        command.run();
        return command.text();
    }

    Command shell(String script) {
        return new Command(site.directory(), "command-" + ++commands, "bash", "-ec",
                ". setup/production/settings.sh; export MQ_KEEP_ORDER=false\n"
                        + script.replace("choose-a-password", PASSWORD)).with(environment);
    }

    /** As a service manager's or another administrator's: it has the path, and none of Backstop's variables. */
    Command freshShell(String script) {
        Map<String, String> others = new HashMap<>(environment);
        others.keySet().removeIf(variable -> variable.matches("(BACKSTOP|OPERATOR)_.*"));
        return new Command(site.directory(), "command-" + ++commands, "bash", "-ec", "umask 022\n" + script)
                .with(others);
    }

    ConsoleAccess console(int httpPort) {
        return new ConsoleAccess(httpPort, "operator", file("password"));
    }

    /** Takes the manual's first step of an upgrade, to the release that NEW names. */
    void replaceTheFiles() throws IOException {
        freshShell(String.join("\n", page(UPGRADING, "Replace the files"))).run();
    }

    /** Runs the manual's proof. */
    void proveUpgrade(int httpPort, int servers) throws IOException {
        set("BACKSTOP_URL", "http://127.0.0.1:" + httpPort + "/backstop");
        assertThat(run("bin/backstop --version")).contains(RELEASE);
        List<String> proof = page(UPGRADING, "Prove the upgrade");
        String release = RELEASE + " \\(commit \\S+ +";
        assertThat(run(proof.get(0)).lines().filter(line -> line.contains("PRESENT"))).hasSize(servers)
                .allMatch(line -> line.matches(".* " + release + release + System.getProperty("servers.client")));
        assertThat(run(proof.get(1))).contains("Passed:", "adapter " + RELEASE, "console " + RELEASE)
                .doesNotContain("MIXED_RELEASES");
    }

    /** Compares the data source's jar that each server has open with the new one. */
    void assertNewDataSource(List<ProcessHandle> servers) {
        for (ProcessHandle server : servers) {
            assertThat(run("lsof -Fn -p " + server.pid()).lines().filter(line -> line.contains("backstop-postgresql")))
                    .isNotEmpty().allSatisfy(line -> assertThat(Path.of(line.substring(1)))
                            .hasSameBinaryContentAs(current.directory().resolve("deploy/backstop-postgresql.jar")));
        }
    }

    List<ProcessHandle> processesOf(String server) {
        return site.processesOf(server);
    }

    List<String> rows() throws SQLException {
        return database.query("select body from invoice");
    }

    Path file(String name) {
        return site.directory().resolve(name);
    }

    Site site() {
        return site;
    }

    ChaosDatabase database() {
        return database;
    }

    ClientQueues queues() {
        return queues;
    }

    @Override
    public void close() throws IOException, SQLException {
        try {
            queues.close();
        } finally {
            database.close();
        }
    }
}
