// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import com.example.shop.BookingBean;
import com.example.shop.CheckingBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;

/** An application with one {@link BookingBean} for each queue, on the port of that name. */
final class ShopApplication {
    /** The failed messages of this queue wait for a retry. */
    private static final String RETRYING = "VOUCHERS";

    private static final Path WILDFLY_BINDING =
            Path.of("../../examples/sample-bean/src/main/resources/META-INF/jboss-ejb3.xml");

    private ShopApplication() {
    }

    static Path write(Path directory, List<String> queues) throws IOException {
        return write(directory, queues, queue -> bean(queue, directory));
    }

    /** Each bean has a durable subscription, and its files in the subdirectory of its name. */
    static Path writeSubscribers(Path directory, String topic, List<String> names) throws IOException {
        return write(directory, names, name -> bean(name, directory.resolve(name), property("topicName", topic)
                + property("destinationType", "jakarta.jms.Topic") + property("subscriptionDurability", "Durable")
                + property("subscriptionName", name) + property("profile", "production") + property("retryFor", "2")));
    }

    /** An application of its own, "checks", with one {@link CheckingBean} that has the name of its queue. */
    static Path writeChecks(Path directory, String queue, String port) throws IOException {
        return write(directory.resolve("checks.jar"), CheckingBean.class, List.of(queue), name -> bean(name,
                CheckingBean.class, directory, property("listenerPort", port) + property("queueName", queue)
                        + property("maximumRetries", "5")));
    }

    private static Path write(Path directory, List<String> queues, Function<String, String> declaration)
            throws IOException {
        return write(directory.resolve("shop.jar"), BookingBean.class, queues, declaration);
    }

    private static Path write(Path file, Class<?> type, List<String> queues, Function<String, String> declaration)
            throws IOException {
        String bean = type.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file));
                InputStream code = type.getResourceAsStream("/" + bean)) {
            jar.putNextEntry(new JarEntry(bean));
            code.transferTo(jar);
            describe(jar, queues, "ejb-jar", "xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'", declaration);
            describe(jar, queues, "glassfish-ejb-jar", "", """
                    <ejb><ejb-name>%s</ejb-name><mdb-resource-adapter>
                    <resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter></ejb>
                    """::formatted);
            jar.putNextEntry(new JarEntry("META-INF/jboss-ejb3.xml"));
            Files.copy(WILDFLY_BINDING, jar);
        }
        return file;
    }

    private static void describe(JarOutputStream jar, List<String> queues, String root, String attributes,
            Function<String, String> bean) throws IOException {
        jar.putNextEntry(new JarEntry("META-INF/" + root + ".xml"));
        jar.write("<%1$s %2$s><enterprise-beans>%3$s</enterprise-beans></%1$s>".formatted(root, attributes,
                queues.stream().map(bean).collect(Collectors.joining())).getBytes(StandardCharsets.UTF_8));
    }

    private static String bean(String queue, Path directory) {
        String failures = !queue.equals(RETRYING) ? property("maximumRetries", "5") : property("retryFor", "86400")
                + property("redeliveryDelay", "3600000") + property("keepOrder", "false");
        return bean(queue, directory, property("queueName", queue) + failures);
    }

    private static String bean(String name, Path directory, String properties) {
        return bean(name, BookingBean.class, directory, property("listenerPort", "LP." + name) + properties);
    }

    private static String bean(String name, Class<?> type, Path directory, String properties) {
        return """
                <message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
                <messaging-type>jakarta.jms.MessageListener</messaging-type>
                <transaction-type>Container</transaction-type><activation-config>%s</activation-config>
                <env-entry><env-entry-name>directory</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
                <env-entry-value>%s</env-entry-value></env-entry></message-driven>
                """.formatted(name, type.getName(), properties, directory);
    }

    private static String property(String name, String value) {
        return """
                <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
                <activation-config-property-value>%s</activation-config-property-value></activation-config-property>
                """.formatted(name, value);
    }
}
