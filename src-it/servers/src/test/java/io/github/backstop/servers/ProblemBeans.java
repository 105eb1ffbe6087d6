// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;

/** Writes problems.jar: one bean for each port, on the queue of the same name. */
final class ProblemBeans {

    static final List<String> PORTS = List.of("BROKEN", "BROKEN_BMT", "GOOD_BMT", "FLUSH", "PREPARE", "SLOW", "HANG");

    private static final String PACKAGE = "io.github.backstop.servers.problems.";

    private ProblemBeans() { }

    static void write(Site site, String dataSource) throws IOException {
        try (JarOutputStream jar = new JarOutputStream(
                Files.newOutputStream(site.directory().resolve("problems.jar")))) {
            for (String type : List.of("Booking", "BrokenBean", "TroubleBean")) {
                String name = (PACKAGE + type).replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream in = ProblemBeans.class.getResourceAsStream("/" + name)) {
                    in.transferTo(jar);
                }
            }
            add(jar, "ejb-jar.xml", """
                    <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                      <enterprise-beans>%s</enterprise-beans>
                    </ejb-jar>""".formatted(PORTS.stream().map(ProblemBeans::bean).collect(Collectors.joining())));
            add(jar, "glassfish-ejb-jar.xml", PORTS.stream().map("""
                    <ejb>
                      <ejb-name>%s</ejb-name>
                      <cmt-timeout-in-seconds>5</cmt-timeout-in-seconds>
                      <mdb-resource-adapter><resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter>
                    </ejb>"""::formatted).collect(Collectors.joining("", "<glassfish-ejb-jar><enterprise-beans>",
                    "</enterprise-beans></glassfish-ejb-jar>")));
            add(jar, "persistence.xml", """
                    <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                      <persistence-unit name="bookings">
                        <jta-data-source>%s</jta-data-source>
                        <properties>
                          <property name="jakarta.persistence.schema-generation.database.action" value="create"/>
                        </properties>
                      </persistence-unit>
                    </persistence>""".formatted(dataSource));
        }
    }

    private static String bean(String port) {
        String properties = Map.of("listenerPort", port, "queueName", port,
                "maximumRetries", port.equals("SLOW") ? "1" : "2", "maximumSessions", port.equals("HANG") ? "5" : "1",
                "hungDeliveryThreshold", "2", "drainTimeout", "1").entrySet().stream().map(property -> """
                <activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>""".formatted(property.getKey(), property.getValue()))
                .collect(Collectors.joining());
        return """
                <message-driven>
                  <ejb-name>%s</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>%s</transaction-type>
                  <activation-config>%s</activation-config>
                </message-driven>""".formatted(port, PACKAGE + (port.startsWith("BROKEN") ? "Broken" : "Trouble")
                + "Bean", port.endsWith("BMT") ? "Bean" : "Container", properties);
    }

    private static void add(JarOutputStream jar, String descriptor, String text) throws IOException {
        jar.putNextEntry(new JarEntry("META-INF/" + descriptor));
        jar.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
