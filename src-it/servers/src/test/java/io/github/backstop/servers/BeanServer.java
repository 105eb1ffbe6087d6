// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Starts a server with the distribution's production set-up, without TLS, the console and the sample. */
enum BeanServer {
    PAYARA_6, PAYARA_7, WILDFLY, LIBERTY, LIBERTY_JAVAX;

    private static final String APPLICATION = "beans.war";

    boolean isPayara() {
        return this == PAYARA_6 || this == PAYARA_7;
    }

    /** @param beans the names of the application's message-driven beans */
    ServerProcess start(Archive application, List<String> beans, int mqPort, int databasePort)
            throws IOException, URISyntaxException {
        Site site = Site.prepare("BeanTableIT-" + this, System.getProperty("servers.client"), mqPort, List.of())
                .with(this == LIBERTY_JAVAX ? Edition.JAVAX : Edition.JAKARTA);
        List<String> libraries = ChaosDatabase.copyLibraries(site, DatabaseProduct.POSTGRESQL);
        new ChaosSetup(site, ChaosPool.of(DatabaseProduct.POSTGRESQL), libraries).writeVariables(databasePort);
        site.edition().adapt(application.write(site.directory().resolve(APPLICATION)));
        return switch (this) {
            case PAYARA_6 -> payara(site, Path.of(System.getProperty("java.home"), "bin", "java"),
                    Site.server("payara-micro.jar"), libraries);
            case PAYARA_7 -> payara(site, Payara7.java(), Payara7.jar(), libraries);
            case WILDFLY -> wildFly(site);
            case LIBERTY -> liberty(site, beans, "persistence-3.1", "enterpriseBeansHome-4.0");
            case LIBERTY_JAVAX -> liberty(site, beans, "jpa-2.2", "ejbHome-3.2");
        };
    }

    private static ServerProcess payara(Site site, Path java, Path jar, List<String> libraries) throws IOException {
        String adapter = shipped("payara.asadmin").replaceAll(":ssl\\w+=\\S+?}|deploy .*console.war\n", "");
        Path commands = site.write(shipped("postgresql.asadmin") + adapter, "beans.asadmin");
        ServerProcess server = PayaraMicro.launch(java, jar, site, commands, FreePorts.one(), "--addlibs",
                String.join(File.pathSeparator, libraries));
        PayaraMicro.awaitStart(server);
        return server;
    }

    private static ServerProcess wildFly(Site site) throws IOException {
        String dataSource = shipped("postgresql.cli").replace("module add", WildFly.ownModules(site));
        String adapter = shipped("wildfly.cli").replaceAll("./config-properties=ssl.*\n|deploy .*\\.ear\n", "");
        WildFly wildFly = new WildFly();
        ServerProcess server = wildFly.launch(site);
        wildFly.configure(site, site.write(dataSource + adapter, "beans.cli"));
        return server;
    }

    private static ServerProcess liberty(Site site, List<String> beans, String... features) throws IOException {
        String added = Stream.of(features).map("<feature>%s</feature>"::formatted).collect(joining());
        String specifications = beans.stream()
                .map("<jmsActivationSpec id='beans/%s'><properties.backstop/></jmsActivationSpec>"::formatted)
                .collect(joining());
        site.write(shipped("liberty.xml")
                .replaceAll("\\s+ssl\\w+=\"[^\"]+\"|<application type=\"ear\".*|type=\"ejb\"", "")
                .replaceAll("<feature>(appSecurity|restfulWS).*|(?s:<basicRegistry>.*</basicRegistry>)", "")
                .replace("httpPort=\"9080\"", "httpPort=\"-1\"")
                .replace("</featureManager>", added + "</featureManager>"
                        + "<applicationManager startTimeout='10m'/>" + specifications), Liberty.SERVER + "server.xml");
        site.write(shipped("postgresql.xml"), Liberty.SERVER + "configDropins/defaults/database.xml");
        return new Liberty().launch(site);
    }

    private static String shipped(String file) throws IOException {
        return Files.readString(Path.of("../../tools/distribution/src/dist/setup/production", file))
                .replaceAll("/deploy|deploy/", "").replace("sample.jar", APPLICATION);
    }
}
