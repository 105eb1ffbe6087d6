// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;

import io.github.backstop.testing.database.DatabaseProduct;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts a server with the distribution's production set-up, without TLS, the console and the sample. */
enum BeanServer {
    PAYARA_6, PAYARA_7, WILDFLY, LIBERTY, LIBERTY_JAVAX, GLASSFISH,
    /** Payara 6, as if it had renamed its list of a bean's connections. */
    PAYARA_CHANGED;

    private static final String APPLICATION = "beans.war";
    private static final String JPA_APPLICATION = "jpa.war";

    /** A second application, because a persistence unit would keep all beans of the first from batches. */
    record JpaApplication(Archive archive, List<String> beans) { }

    /**
     * @param httpPort for Payara and GlassFish
     * @param pools    further connection factories, in the language of the server's set-up file
     */
    record Additions(int httpPort, String pools, Optional<JpaApplication> jpa) {
        Additions(int httpPort, String pools) {
            this(httpPort, pools, Optional.empty());
        }

        /** Returns the command of Payara and WildFly that deploys the applications. */
        String deployment() {
            return "deploy " + APPLICATION + (jpa.isPresent() ? "\ndeploy " + JPA_APPLICATION : "");
        }
    }

    boolean isPayara() {
        return this == PAYARA_6 || this == PAYARA_7 || this == PAYARA_CHANGED || this == GLASSFISH;
    }

    /** The server's default, except on GlassFish, which keeps more idle beans, each with its session. */
    int poolSize() {
        if (this == GLASSFISH) {
            return 80;
        }
        if (isPayara()) {
            return 32;
        }
        return this == WILDFLY ? 20 : 50;
    }

    Edition edition() {
        return this == LIBERTY_JAVAX ? Edition.JAVAX : Edition.JAKARTA;
    }

    JpaApplication withPersistenceUnit(Archive war, List<String> beans) {
        return new JpaApplication(war.text("WEB-INF/classes/META-INF/persistence.xml",
                BeanDescriptors.persistence(this == WILDFLY ? "java:/jdbc/shop" : "jdbc/shop")), beans);
    }

    /** @param beans the names of the application's message-driven beans */
    ServerProcess start(Archive application, List<String> beans, int mqPort, int databasePort, Additions additions)
            throws IOException, URISyntaxException {
        Site site = Site.prepare("BeanTableIT-" + this, System.getProperty("servers.client"), mqPort, List.of())
                .with(edition());
        List<String> libraries = ChaosDatabase.copyLibraries(site, DatabaseProduct.POSTGRESQL);
        new ChaosSetup(site, ChaosPool.of(DatabaseProduct.POSTGRESQL), libraries).writeVariables(databasePort);
        site.edition().adapt(application.write(site.directory().resolve(APPLICATION)));
        if (additions.jpa().isPresent()) {
            site.edition().adapt(additions.jpa().get().archive().write(site.directory().resolve(JPA_APPLICATION)));
        }
        if (this == PAYARA_CHANGED) {
            ChangedAdapter.misspell(site.directory().resolve("backstop.rar"), "getExistingResourceList");
        }
        return switch (this) {
            case PAYARA_6, PAYARA_CHANGED -> payara(site, Path.of(System.getProperty("java.home"), "bin", "java"),
                    Site.server("payara-micro.jar"), libraries, additions);
            case PAYARA_7 -> payara(site, Payara7.java(), Payara7.jar(), libraries, additions);
            case GLASSFISH -> glassFish(site, libraries, additions);
            case WILDFLY -> wildFly(site, additions);
            case LIBERTY -> liberty(site, beans, additions, "persistence-3.1", "enterpriseBeansHome-4.0");
            case LIBERTY_JAVAX -> liberty(site, beans, additions, "jpa-2.2", "ejbHome-3.2");
        };
    }

    private static String payaraCommands(Additions additions) throws IOException {
        return shipped("postgresql.asadmin") + shipped("payara.asadmin")
                .replaceAll(":ssl\\w+=\\S+?}|deploy .*console.war\n", "")
                .replace("deploy " + APPLICATION, additions.pools() + additions.deployment());
    }

    /** GlassFish has another form of variables, and its embedded edition takes neither quotes nor JVM options. */
    private static ServerProcess glassFish(Site site, List<String> libraries, Additions additions) throws IOException {
        String commands = payaraCommands(additions).replaceAll("'|create-jvm-options.*\n|:keepOrder=\\S+", "")
                .replace("--transactionsupport", "--maxpoolsize " + GLASSFISH.poolSize() + " --transactionsupport");
        for (String variable : Files.readAllLines(site.directory().resolve("server.env"))) {
            String[] parts = variable.split("=", 2);
            commands = commands.replace("${ENV\\=" + parts[0] + "}", parts[1]);
        }
        return PayaraEmbedded.startGlassFish(site, site.write(commands, "beans.asadmin"), additions.httpPort(),
                libraries);
    }

    private static ServerProcess payara(Site site, Path java, Path jar, List<String> libraries, Additions additions)
            throws IOException {
        Path commands = site.write(payaraCommands(additions), "beans.asadmin");
        ServerProcess server = PayaraMicro.launch(java, jar, site, commands, additions.httpPort(), "--addlibs",
                String.join(File.pathSeparator, libraries));
        PayaraMicro.awaitStart(server);
        return server;
    }

    private static ServerProcess wildFly(Site site, Additions additions) throws IOException {
        String dataSource = shipped("postgresql.cli").replace("module add", WildFly.ownModules(site));
        String adapter = shipped("wildfly.cli").replaceAll("./config-properties=ssl.*\n|deploy .*\\.ear\n", "")
                .replace("cd /\n", additions.pools() + "cd /\n")
                .replace("deploy " + APPLICATION, additions.deployment());
        WildFly wildFly = new WildFly();
        ServerProcess server = wildFly.launch(site);
        wildFly.configure(site, site.write(dataSource + adapter, "beans.cli"));
        return server;
    }

    private static ServerProcess liberty(Site site, List<String> beans, Additions additions, String... features)
            throws IOException {
        String added = Stream.of(features).map("<feature>%s</feature>"::formatted).collect(joining());
        String specifications = specifications("beans", beans) + additions.jpa().map(jpa ->
                "<application location='${BACKSTOP_HOME}/" + JPA_APPLICATION + "'/>"
                        + specifications("jpa", jpa.beans())).orElse("");
        site.write(shipped("liberty.xml")
                .replaceAll("\\s+ssl\\w+=\"[^\"]+\"|<application type=\"ear\".*|type=\"ejb\"", "")
                .replaceAll("<feature>(appSecurity|restfulWS).*|(?s:<basicRegistry>.*</basicRegistry>)", "")
                .replace("httpPort=\"9080\"", "httpPort=\"-1\"")
                .replace("</featureManager>", added + "</featureManager>" + additions.pools()
                        + "<applicationManager startTimeout='10m'/>" + specifications), Liberty.SERVER + "server.xml");
        site.write(shipped("postgresql.xml"), Liberty.SERVER + "configDropins/defaults/database.xml");
        return new Liberty().launch(site);
    }

    private static String specifications(String application, List<String> beans) {
        return beans.stream().map(bean -> "<jmsActivationSpec id='" + application + "/" + bean
                + "'><properties.backstop/></jmsActivationSpec>").collect(joining());
    }

    private static String shipped(String file) throws IOException {
        return Files.readString(SetupFiles.path("production/" + file))
                .replaceAll("/deploy|deploy/", "").replace("sample.jar", APPLICATION);
    }
}
