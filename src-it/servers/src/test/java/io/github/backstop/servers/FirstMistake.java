// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One mistake in the set-up of a first port. Each has a jar of its own, because a refused bean fails its whole jar.
 *
 * @param name   of its jar, bean, port and queue
 * @param object what is wrong in the port's administered object
 * @param bean   what is wrong in the bean's activation properties
 * @param line   what the overview must say without a click, and the log too
 */
record FirstMistake(String name, Map<String, String> object, Map<String, String> bean, String line) {

    static final FirstMistake MISSING = ofBean("MISSING", Map.of(), "lp/MISSING does not exist");
    static final FirstMistake DISABLED = ofBean("DISABLED", Map.of(), "lp/DISABLED does not exist");
    /** The server gives this bean to its own JMS provider, or to none. */
    static final FirstMistake UNBOUND = ofBean("UNBOUND", Map.of(), "");
    static final FirstMistake NO_PORT = ofBean("NO_PORT", Map.of(), "set listenerPortJndi");
    static final FirstMistake BACKOUT = ofBean("BACKOUT", Map.of(), "NO.SUCH.BOQ");
    static final List<FirstMistake> ALL = List.of(MISSING, DISABLED, UNBOUND, NO_PORT, BACKOUT,
            ofObject("QUEUE", Map.of("queueName", "ODRERS"), "ODRERS does not exist"),
            ofObject("VALUE", Map.of("maximumRetries", "five"), "maximumRetries=five is invalid; expected -1"),
            ofBean("BEAN_VALUE", Map.of("maximumSessions", "0"), "maximumSessions=0 is invalid; expected 1"),
            ofBean("MANAGER", Map.of("queueManager", "QM2"), "queueManager or the address"),
            ofBean("ADDRESS", Map.of("port", String.valueOf(FreePorts.one())), "correct the address"),
            ofBean("CHANNEL", Map.of("channel", "NO.SUCH"), "has no channel NO.SUCH"),
            ofBean("PASSWORD", Map.of("password", "mistyped"), "the user, the password or token"));

    private static final Path SAMPLE = Path.of("../../examples/sample-bean/src/main/resources");

    private static FirstMistake ofBean(String name, Map<String, String> bean, String line) {
        return new FirstMistake(name, Map.of(), bean, line);
    }

    private static FirstMistake ofObject(String name, Map<String, String> object, String line) {
        return new FirstMistake(name, object, Map.of(), line);
    }

    /** Formats the name and value of each property of the port's object. */
    String objectProperties(String format, String separator) {
        Map<String, String> all = new HashMap<>(Map.of("listenerPort", name, "queueName", name, "maximumRetries", "3"));
        all.putAll(object);
        return join(all, format, separator);
    }

    void writeJar(Site site, String password) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("userName", "orders", "password", password));
        properties.putAll(bean);
        properties.putAll(equals(NO_PORT) ? Map.of("listenerPort", name) : Map.of("listenerPortJndi", "lp/" + name));
        Archive jar = new Archive().classes("", IdleBean.class).text("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><enterprise-beans><message-driven>
                  <ejb-name>SampleBean</ejb-name>
                  <ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type>
                  <activation-config>%s</activation-config>
                </message-driven></enterprise-beans></ejb-jar>""".formatted(IdleBean.class.getName(),
                join(properties, """
                <activation-config-property>
                  <activation-config-property-name>%s</activation-config-property-name>
                  <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>""", "")));
        if (!equals(UNBOUND)) {
            for (String binding : List.of("META-INF/glassfish-ejb-jar.xml", "META-INF/jboss-ejb3.xml")) {
                jar.text(binding, Files.readString(SAMPLE.resolve(binding)));
            }
        }
        jar.write(site.directory().resolve(name + ".jar"));
    }

    private static String join(Map<String, String> properties, String format, String separator) {
        return properties.entrySet().stream().map(property -> format.formatted(property.getKey(), property.getValue()))
                .collect(Collectors.joining(separator));
    }
}
