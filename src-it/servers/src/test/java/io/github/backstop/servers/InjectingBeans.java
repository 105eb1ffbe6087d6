// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Beans for Payara whose ports wrap ActiveMQ's adapter, and which inject the factory that delegateLookup names. */
final class InjectingBeans {
    private static final List<String> PORTS = List.of("FIRST", "SECOND");

    private InjectingBeans() { }

    static void write(ActiveMq broker, Path jar) throws IOException {
        String beans = PORTS.stream().map(port -> bean(port, broker)).collect(Collectors.joining());
        String bindings = PORTS.stream().map("""
                <ejb>
                  <ejb-name>%s</ejb-name>
                  <mdb-resource-adapter><resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter>
                </ejb>
                """::formatted).collect(Collectors.joining());
        new Archive().classes("", InjectingBean.class).text("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                  <enterprise-beans>%s</enterprise-beans>
                </ejb-jar>
                """.formatted(beans)).text("META-INF/glassfish-ejb-jar.xml", """
                <glassfish-ejb-jar><enterprise-beans>%s</enterprise-beans></glassfish-ejb-jar>
                """.formatted(bindings)).write(jar);
    }

    private static String bean(String port, ActiveMq broker) {
        Map<String, String> activation = Map.of("listenerPort", port, "queueName", port,
                "destinationType", "jakarta.jms.Queue", "delegateLookup", "jms/activemq",
                "delegateClass", "org.apache.activemq.ra.ActiveMQResourceAdapter",
                "delegateActivationProperties", "maximumRedeliveries=-1",
                "delegateProperties", "serverUrl=tcp://127.0.0.1:" + broker.port());
        return """
                <message-driven>
                  <ejb-name>%s</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type>
                  <activation-config>%s</activation-config>
                </message-driven>
                """.formatted(port, InjectingBean.class.getName(),
                activation.entrySet().stream().map(ProviderBeans::property).collect(Collectors.joining()));
    }
}
