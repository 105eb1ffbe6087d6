// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;

import io.github.backstop.ejb.Backstopped;
import io.github.backstop.servers.styles.InterceptedBean;
import io.github.backstop.servers.styles.Invoice;
import io.github.backstop.servers.styles.InvoiceBean;
import io.github.backstop.servers.styles.InvoiceEjb;
import io.github.backstop.servers.styles.InvoiceService;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Starts a server with the first port's adapter, the production set-up's data source and a bean for each cell. */
enum BeanServer {
    PAYARA_6, PAYARA_7, WILDFLY, LIBERTY;

    private static final String APPLICATION = "beans.war";

    ServerProcess start(List<BeanCell> cells, int mqPort, int databasePort) throws IOException, URISyntaxException {
        Site site = Site.prepare("BeanTableIT-" + this, System.getProperty("servers.client"), mqPort, List.of());
        List<String> libraries = ChaosDatabase.copyLibraries(site, DatabaseProduct.POSTGRESQL);
        new ChaosSetup(site, ChaosPool.of(DatabaseProduct.POSTGRESQL), libraries).writeVariables(databasePort);
        application(cells).write(site.directory().resolve(APPLICATION));
        return switch (this) {
            case PAYARA_6 -> payara(site, Path.of(System.getProperty("java.home"), "bin", "java"),
                    Site.server("payara-micro.jar"), libraries);
            case PAYARA_7 -> payara(site, Payara7.java(), Payara7.jar(), libraries);
            case WILDFLY -> wildFly(site);
            case LIBERTY -> liberty(site, cells);
        };
    }

    private Archive application(List<BeanCell> cells) throws IOException, URISyntaxException {
        return new Archive().libraries("WEB-INF/lib/", Backstopped.class)
                .classes("WEB-INF/classes/", Invoice.class, InvoiceBean.class, InterceptedBean.class, InvoiceEjb.class,
                        InvoiceService.class)
                .text("WEB-INF/beans.xml", "")
                .text("WEB-INF/ejb-jar.xml", BeanDescriptors.ejbJar(cells.stream().map(BeanCell::descriptor)))
                .text("WEB-INF/glassfish-ejb-jar.xml",
                        BeanDescriptors.glassFish(cells.stream().map(BeanCell::name).toList()))
                .file("WEB-INF/", Path.of("src/test/resources/chaos/jboss-ejb3.xml"))
                .text("WEB-INF/classes/META-INF/persistence.xml",
                        BeanDescriptors.persistence(this == WILDFLY ? "java:/jdbc/shop" : "jdbc/shop"));
    }

    private static ServerProcess payara(Site site, Path java, Path jar, List<String> libraries) throws IOException {
        ServerProcess server = PayaraMicro.launch(java, jar, site, site.guide("payara/first-port.asadmin",
                "beans.asadmin", "deploy orders.jar", dataSource("asadmin") + "deploy " + APPLICATION),
                FreePorts.one(), "--addlibs", String.join(File.pathSeparator, libraries));
        PayaraMicro.awaitStart(server);
        return server;
    }

    private static ServerProcess wildFly(Site site) throws IOException {
        String addModule = WildFly.ownModules(site);
        WildFly wildFly = new WildFly();
        ServerProcess server = wildFly.launch(site);
        wildFly.configure(site, site.guide("wildfly/first-port.cli", "beans.cli", "deploy orders.jar",
                dataSource("cli").replace("module add", addModule) + "deploy " + APPLICATION));
        return server;
    }

    private static ServerProcess liberty(Site site, List<BeanCell> cells) throws IOException {
        String features = Stream.of("enterpriseBeansLite-4.0", "servlet-6.0", "cdi-4.0", "persistence-3.1", "jndi-1.0")
                .map("<feature>%s</feature>"::formatted).collect(joining());
        String specifications = cells.stream().map(BeanCell::name)
                .map("<jmsActivationSpec id='beans/%s'><properties.backstop/></jmsActivationSpec>"::formatted)
                .collect(joining());
        site.guide("liberty/server.xml", Liberty.SERVER + "server.xml", "</featureManager>",
                features + "</featureManager><httpEndpoint id='defaultHttpEndpoint' httpPort='-1' httpsPort='-1'/>"
                        + "<applicationManager startTimeout='10m'/>" + specifications,
                "type=\"ejb\" location=\"orders.jar\"", "location='" + APPLICATION + "'");
        site.write(dataSource("xml"), Liberty.SERVER + "configDropins/defaults/database.xml");
        site.move("backstop.rar", Liberty.SERVER + "backstop.rar");
        site.move(APPLICATION, Liberty.SERVER + "apps/" + APPLICATION);
        return new Liberty().launch(site);
    }

    private static String dataSource(String extension) throws IOException {
        return Files.readString(Path.of("../../tools/distribution/src/dist/setup/production/postgresql." + extension))
                .replaceAll("/deploy|deploy/", "");
    }
}
