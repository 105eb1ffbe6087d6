// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;

/** The deployment descriptors of an application that has one bean for each port. */
final class BeanDescriptors {

    private static final String NO_SPARE_INSTANCES = "<bean-pool><steady-pool-size>0</steady-pool-size></bean-pool>";

    private BeanDescriptors() { }

    /** @param beans from {@link #bean} */
    static String ejbJar(Stream<String> beans) {
        return beans.collect(joining("", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><enterprise-beans>""",
                "</enterprise-beans></ejb-jar>"));
    }

    /**
     * Without a destination, the port reads the queue of its own name.
     *
     * @param transactions Container or Bean
     * @param settings     pairs of name=value with spaces between them
     */
    static String bean(String port, Class<?> type, String transactions, String settings) {
        String all = "listenerPort=" + port + " " + settings;
        return """
                <message-driven>
                  <ejb-name>%s</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>%s</transaction-type>
                  <activation-config>%s</activation-config>
                </message-driven>""".formatted(port, type.getName(), transactions,
                Stream.of((all.contains(" destination=") ? all : all + " queueName=" + port).split(" ", -1))
                        .map(pair -> """
                        <activation-config-property>
                          <activation-config-property-name>%s</activation-config-property-name>
                          <activation-config-property-value>%s</activation-config-property-value>
                        </activation-config-property>""".formatted((Object[]) pair.split("=", 2))).collect(joining()));
    }

    static String glassFish(Collection<String> ports) {
        return glassFish(ports, Set.of());
    }

    /**
     * @param oneInstance the ports whose messages must all reach the same instance. By default, GlassFish adds eight in
     *                    the background when a delivery takes the last, and the newest can get the next message.
     */
    static String glassFish(Collection<String> ports, Collection<String> oneInstance) {
        return ports.stream().map(port -> """
                <ejb>
                  <ejb-name>%s</ejb-name>%s
                  <mdb-resource-adapter><resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter>
                </ejb>""".formatted(port, oneInstance.contains(port) ? NO_SPARE_INSTANCES : ""))
                .collect(joining("", "<glassfish-ejb-jar><enterprise-beans>",
                        "</enterprise-beans></glassfish-ejb-jar>"));
    }

    /** Returns a WAR with the descriptors of these beans, each of which has its port's name. */
    static Archive war(Stream<String> beans, Collection<String> ports) throws IOException {
        return new Archive().text("WEB-INF/beans.xml", "")
                .text("WEB-INF/ejb-jar.xml", ejbJar(beans))
                .text("WEB-INF/glassfish-ejb-jar.xml", glassFish(ports))
                .file("WEB-INF/", Path.of("src/test/resources/chaos/jboss-ejb3.xml"));
    }

    static String persistence(String dataSource) {
        return """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="shop">
                    <jta-data-source>%s</jta-data-source>
                    <shared-cache-mode>NONE</shared-cache-mode>
                  </persistence-unit>
                </persistence>""".formatted(dataSource);
    }
}
