// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.probe.DefinedQueueBean;
import io.github.backstop.servers.probe.EchoBean;
import io.github.backstop.servers.probe.JavaxBean;
import io.github.backstop.servers.probe.KeptConnectionBean;
import io.github.backstop.servers.probe.NamedQueueBean;
import io.github.backstop.servers.probe.UnresolvedBean;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.apache.tomcat.jakartaee.EESpecProfiles;
import org.apache.tomcat.jakartaee.Migration;

/**
 * The ways in which existing applications bind a message-driven bean. None names a listener port. Each is an archive of
 * its own, so that a refused one fails only its own test. In the properties, {@code #} is the constant's name.
 */
enum ProbeBean {
    FIRST("destination=PROBE.#"),
    LOOKUP("destinationLookup=jms/#"),
    USE_JNDI("useJNDI=true destination=jms/#"),
    USE_JNDI_PREFIX("useJNDI=true destination=java:/jms/#"),
    USE_JNDI_PLAIN("useJNDI=true destination=PROBE.#"),
    DESTINATION_REF(""),
    /** As in DayTrader: the destination is the id of one of Liberty's objects. */
    OBJECT_ID("destinationType=javax.jms.Topic destination=news"),
    OBJECT_ID_WITH_PORT("destination=#"),
    DEFINED_BY_NAME(NamedQueueBean.class, "destinationLookup=java:app/jms/named"),
    TOPIC_LOOKUP("destinationLookup=jms/#"),
    TOPIC_DURABLE("destinationType=jakarta.jms.Topic destination=# subscriptionDurability=Durable subscriptionName=#"),
    TOPIC_NAMED("destinationType=jakarta.jms.Topic destination=# subscriptionName=#"),
    DURABLE_QUEUE("destination=PROBE.# subscriptionDurability=Durable"),
    JAVAX_TYPE("destination=PROBE.# destinationType=javax.jms.Queue"),
    THEN_CLIENT("destination=PROBE.# transportType=BINDINGS_THEN_CLIENT"),
    QUEUE_URI("destination=queue:///PROBE.#"),
    GROUP("destination=PROBE.# " + ProbeResource.GROUP),
    /** Only the user "other" may read its queue. */
    USERNAME("destination=PROBE.# username=other password=mq-secret"),
    CONVERTED(JavaxBean.class, "destinationLookup=jms/# destinationType=javax.jms.Queue"),
    KEPT(KeptConnectionBean.class, "queueName=PROBE.# maximumRetries=5"),
    TLS_ON_PLAIN("queueName=PROBE.# " + ProbeResource.TLS),
    WRONG_PEER("queueName=PROBE.# " + ProbeResource.WRONG_PEER),
    DEFINED(DefinedQueueBean.class, "destinationLookup=java:app/jms/defined"),
    /** After DEFINED, for whose queue WildFly starts another instance of the adapter, without its properties. */
    SECOND("destination=PROBE.#"),
    UNRESOLVED(UnresolvedBean.class, "destination=PROBE.#");

    private static final String DESCRIPTOR = """
            <ejb-jar %s>
              <enterprise-beans><message-driven>
                <ejb-name>%s</ejb-name>
                <ejb-class>%s</ejb-class>
                <messaging-type>%s.jms.MessageListener</messaging-type>
                <transaction-type>Container</transaction-type>
                <activation-config>%s</activation-config>
              </message-driven></enterprise-beans>
            </ejb-jar>
            """;
    private static final String PROPERTY = """
            <activation-config-property>
              <activation-config-property-name>%s</activation-config-property-name>
              <activation-config-property-value>%s</activation-config-property-value>
            </activation-config-property>
            """;
    private static final String PAYARA_BINDING = """
            <glassfish-ejb-jar><enterprise-beans><ejb>
              <ejb-name>%s</ejb-name>
              <mdb-resource-adapter><resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter>
            </ejb></enterprise-beans></glassfish-ejb-jar>
            """;

    private final Class<?> type;
    private final String properties;

    ProbeBean(String properties) {
        this(EchoBean.class, properties);
    }

    ProbeBean(Class<?> type, String properties) {
        this.type = type;
        this.properties = "acknowledgeMode=Auto-acknowledge " + properties.replace("#", name());
    }

    boolean readsTopic() {
        return name().startsWith("TOPIC");
    }

    String destination() {
        return (readsTopic() ? "topic://" : "PROBE.") + name();
    }

    /** Whether a text sent to its destination is expected on PROBE.ECHO. */
    boolean echoes() {
        return !Set.of(OBJECT_ID, KEPT, TLS_ON_PLAIN, WRONG_PEER, UNRESOLVED).contains(this);
    }

    String archive() {
        return name() + ".jar";
    }

    void write(OrderBackend backend) throws IOException {
        String config = backend.localize(ProbeResource.format(properties, PROPERTY, ""));
        Path file = backend.site().directory().resolve(archive());
        Archive archive = new Archive().classes("", type)
                .text("META-INF/glassfish-ejb-jar.xml", PAYARA_BINDING.formatted(name()));
        if (this == DEFINED) {
            // WildFly creates a defined destination with the application's class loader
            archive.text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nDependencies: deployment.backstop.rar\n");
        }
        if (type == JavaxBean.class) {
            convert(archive.text("META-INF/ejb-jar.xml", DESCRIPTOR.formatted(
                    "xmlns='http://java.sun.com/xml/ns/j2ee' version='2.1'", name(), type.getName(), "javax", config))
                    .write(file.resolveSibling("javax.jar")), file);
        } else {
            archive.classes("", EchoBean.class).text("META-INF/ejb-jar.xml", DESCRIPTOR.formatted(
                    "xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'", name(), type.getName(), "jakarta",
                    config)).write(file);
        }
    }

    /** Does what {@code -profile=EE} does on the converter's command line. */
    private static void convert(Path source, Path target) throws IOException {
        Migration migration = new Migration();
        migration.setEESpecProfile(EESpecProfiles.EE);
        migration.setSource(source.toFile());
        migration.setDestination(target.toFile());
        migration.execute();
    }
}
