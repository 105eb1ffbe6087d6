// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** A server with the production set-up without TLS, the console, and WARs or EARs in place of the sample. */
final class ConsoleServer implements AutoCloseable {

    private final String password = UUID.randomUUID().toString();
    private final Site site;
    private final List<String> applications;
    private final List<String> libraries;
    private ServerProcess process;
    private int httpPort;

    /** @param applications files in the site's directory */
    ConsoleServer(Site site, List<String> applications, int databasePort) throws IOException {
        this.site = site;
        this.applications = applications;
        libraries = ChaosDatabase.copyLibraries(site, DatabaseProduct.POSTGRESQL);
        new ChaosSetup(site, ChaosPool.of(DatabaseProduct.POSTGRESQL), libraries).writeVariables(databasePort);
        site.add("backstop-console.war");
        site.add("backstop-no-rar.ear");
    }

    /** Starts Payara Server, because Micro deploys no EAR. */
    void startPayara() throws IOException {
        Path domains = site.copy(Site.server("payara").resolve("glassfish/domains"), "domains");
        for (String library : libraries) {
            Files.copy(site.directory().resolve(library), domains.resolve("domain1/lib").resolve(library));
        }
        site.write("AS_ADMIN_USERPASSWORD=" + password, "operator.password");
        String commands = "set configs.config.server-config.jms-service.type=DISABLED\n"
                + shipped("micro/operator.asadmin") + shipped("production/postgresql.asadmin")
                + shipped("production/payara.asadmin").replaceAll(":ssl\\w+=\\S+?}", "");
        Payara payara = new Payara();
        process = payara.launch(site, Site.server("payara").resolve("bin/asadmin"), domains);
        httpPort = payara.httpPort();
        payara.configure(site, site.write(commands, "setup.asadmin"));
    }

    void startWildFly() throws IOException {
        String commands = shipped("production/postgresql.cli").replace("module add", WildFly.ownModules(site))
                + shipped("production/wildfly.cli").replaceAll("./config-properties=ssl.*\n", "");
        WildFly wildFly = new WildFly();
        process = wildFly.launch(site);
        httpPort = wildFly.httpPort();
        wildFly.addUser(site, "operator", password, "backstop-operator");
        wildFly.configure(site, site.write(commands, "setup.cli"));
    }

    /** @param beans the ids of the activation specifications */
    void startLiberty(List<String> beans) throws IOException {
        httpPort = FreePorts.one();
        String added = "<feature>persistence-3.1</feature></featureManager><applicationManager startTimeout='10m'/>"
                + "<logging consoleLogLevel='INFO'/>"
                + beans.stream().map("<jmsActivationSpec id='%s'><properties.backstop/></jmsActivationSpec>"::formatted)
                        .collect(joining());
        site.write(shipped("production/liberty.xml").replaceAll("\\s+ssl\\w+=\"[^\"]+\"|type=\"ejb\"", "")
                .replace("9080", String.valueOf(httpPort)).replace("${OPERATOR_PASSWORD}", password)
                .replace("</featureManager>", added), Liberty.SERVER + "server.xml");
        site.write(shipped("production/postgresql.xml"), Liberty.SERVER + "configDropins/defaults/database.xml");
        process = new Liberty().launch(site);
    }

    ServerProcess process() {
        return process;
    }

    ConsoleAccess console() {
        return new ConsoleAccess(httpPort, "operator", site.write(password, "password"));
    }

    private String shipped(String file) throws IOException {
        return Files.readString(SetupFiles.path(file)).replaceAll("/deploy|deploy/", "").lines()
                .map(this::withApplications).collect(joining("\n", "", "\n"));
    }

    private String withApplications(String line) {
        if (!line.contains("sample.jar")) {
            return line;
        }
        return applications.stream().map(file -> line.replace("sample.jar", file)).collect(joining("\n"));
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
