// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.tomcat.jakartaee.EESpecProfile;
import org.apache.tomcat.jakartaee.EESpecProfiles;
import org.apache.tomcat.jakartaee.Migration;

/**
 * A cell with shop.ear installed, in the javax namespace and without any other server's descriptors. The EAR holds the
 * order example, the same bean as an EJB 2.0 module with an invalid descriptor, three annotated beans and a web module.
 */
final class WebSphereCell {

    private static final String EJB_JAR = "META-INF/ejb-jar.xml";

    private static final String SETTINGS = """
            <ejb-jar xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="3.2"><enterprise-beans><session>
              <ejb-name>SettingsBean</ejb-name>
              <env-entry>
                <env-entry-name>mode</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
                <env-entry-value>TEST</env-entry-value>
              </env-entry>
            </session></enterprise-beans></ejb-jar>
            """;

    private WebSphereCell() { }

    static Path create(Site site, int databasePort) throws IOException {
        Path cell = site.copy(Path.of("src/test/resources/migration/cell"), "cell");
        writeVariables(site, databasePort, site.directory());
        Path application = cell.resolve("applications/shop.ear");
        Path ear = site.directory().resolve("jakarta.ear");
        try (FileSystem modules = FileSystems.newFileSystem(ear, Map.of("create", "true"))) {
            orders(site, modules.getPath("order-service.jar"), descriptor -> descriptor.replace(
                    "https://jakarta.ee/xml/ns/jakartaee\" version=\"4.0",
                    "http://java.sun.com/xml/ns/javaee\" version=\"3.0"));
            String ejb20 = Files.readString(application.resolve("deployments/shop/legacy.jar/" + EJB_JAR));
            orders(site, modules.getPath("legacy.jar"), descriptor -> ejb20
                    .replace("<transaction-type>Container</transaction-type>", "")
                    .replace("<enterprise-beans>", "<enterprise-beans id=\"Bean_1\">"));
            oneClass(modules.getPath("returns.jar"), "", "ReturnBean");
            oneClass(modules.getPath("idioms.jar"), "", "IdiomsBean");
            oneClass(modules.getPath("settings.jar"), "", "SettingsBean");
            try (FileSystem jar = FileSystems.newFileSystem(modules.getPath("settings.jar"))) {
                Files.createDirectories(jar.getPath("META-INF"));
                Files.writeString(jar.getPath(EJB_JAR), SETTINGS);
            }
            oneClass(modules.getPath("shop.war"), "WEB-INF/classes/", "OpeningListener");
        }
        toJavax(ear, application.resolve("shop.ear"));
        return cell;
    }

    static void writeVariables(Site site, int databasePort, Path drivers) {
        site.write("""
                <VariableMap>
                  <entries symbolicName="MQ_PORT" value="%d"/>
                  <entries symbolicName="DATABASE_PORT" value="%d"/>
                  <entries symbolicName="DRIVER_PATH" value="%s"/>
                </VariableMap>
                """.formatted(site.mqPort(), databasePort, drivers), "cell/nodes/node1/variables.xml");
    }

    static void toJavax(Path archive, Path copy) throws IOException {
        Migration toJavax = new Migration();
        toJavax.setEESpecProfile(new JavaxProfile());
        toJavax.setSource(archive.toFile());
        toJavax.setDestination(copy.toFile());
        toJavax.execute();
        assertThat(toJavax.hasConverted()).isTrue();
    }

    /** Also gives IBM's classes the names that they have on WebSphere. */
    private static final class JavaxProfile implements EESpecProfile {
        @Override
        public String convert(String text) {
            return EESpecProfiles.JEE8.convert(text.replace("com/ibm/mq/jakarta/", "com/ibm/mq/"));
        }

        @Override
        public String getSource() {
            return EESpecProfiles.JEE8.getSource();
        }

        @Override
        public String getTarget() {
            return EESpecProfiles.JEE8.getTarget();
        }

        @Override
        public Pattern getPattern() {
            return EESpecProfiles.JEE8.getPattern();
        }
    }

    private static void orders(Site site, Path module, UnaryOperator<String> descriptor) throws IOException {
        Files.copy(site.directory().resolve("order-service.jar"), module);
        try (FileSystem jar = FileSystems.newFileSystem(module)) {
            for (String binding : List.of("glassfish-ejb-jar.xml", "jboss-ejb3.xml", "ibm-ejb-jar-bnd.xml")) {
                Files.delete(jar.getPath("META-INF", binding));
            }
            Files.writeString(jar.getPath(EJB_JAR), descriptor.apply(Files.readString(jar.getPath(EJB_JAR))));
        }
    }

    private static void oneClass(Path module, String prefix, String name) throws IOException {
        String file = "io/github/backstop/servers/migrated/" + name + ".class";
        try (FileSystem jar = FileSystems.newFileSystem(module, Map.of("create", "true"));
                InputStream bytes = WebSphereCell.class.getResourceAsStream("/" + file)) {
            Files.createDirectories(jar.getPath(prefix + file).getParent());
            Files.copy(bytes, jar.getPath(prefix + file));
        }
    }
}
