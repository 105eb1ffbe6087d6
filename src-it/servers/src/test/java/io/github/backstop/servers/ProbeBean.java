// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.probe.CommittingBean;
import io.github.backstop.servers.probe.DefinedQueueBean;
import io.github.backstop.servers.probe.EchoBean;
import io.github.backstop.servers.probe.JavaxBean;
import io.github.backstop.servers.probe.KeptConnectionBean;
import io.github.backstop.servers.probe.KeptProducerBean;
import io.github.backstop.servers.probe.MappedNameBean;
import io.github.backstop.servers.probe.NamedQueueBean;
import io.github.backstop.servers.probe.UnresolvedBean;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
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
    WITHOUT_JNDI("useJNDI=false destination=PROBE.#"),
    DESTINATION_REF(""),
    /** As in DayTrader: the destination is the id of one of Liberty's objects, which destinationRef names too. */
    TOPIC_OBJECT_ID("destinationType=javax.jms.Topic destination=streamer"),
    OBJECT_ID("destination=# useJNDI=false"),
    /** Its destination-binding-name overrides a destination that is neither an object nor a valid queue name. */
    OBJECT_BINDING("destination=bound-elsewhere"),
    /** The port's destination overrides the object that Liberty passes. */
    OBJECT_ID_WITH_PORT("destination=mainframe"),
    /** Its destination is the queue's own name, and the id of an object that only satisfies Liberty. */
    OBJECT_PLACEHOLDER("destination=PROBE.#"),
    DEFINED_BY_NAME(NamedQueueBean.class, "destinationLookup=java:app/jms/named"),
    /** Its binding adds the destinationLookup. */
    MAPPED_NAME(MappedNameBean.class, ""),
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
    KEPT_PRODUCER(KeptProducerBean.class, "queueName=PROBE.#"),
    /** Its destination is an object of IBM's class. */
    COMMITTING(CommittingBean.class, "destinationLookup=jms/#"),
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
                <transaction-type>%s</transaction-type>
                <activation-config>%s</activation-config>
                %s
              </message-driven></enterprise-beans>
            </ejb-jar>
            """;
    static final String PROPERTY = """
            <activation-config-property>
              <activation-config-property-name>%s</activation-config-property-name>
              <activation-config-property-value>%s</activation-config-property-value>
            </activation-config-property>
            """;
    static final String PAYARA_BINDING = """
            <glassfish-ejb-jar><enterprise-beans><ejb>
              <ejb-name>%s</ejb-name>
              <mdb-resource-adapter><resource-adapter-mid>backstop</resource-adapter-mid>%s</mdb-resource-adapter>
            </ejb></enterprise-beans></glassfish-ejb-jar>
            """;
    private static final String WILDFLY_BINDING = """
            <jboss:ejb-jar xmlns:jboss="urn:jboss:jakarta:2.0" xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
              <enterprise-beans>
                <message-driven><ejb-name>%s</ejb-name>%s</message-driven>
              </enterprise-beans>
            </jboss:ejb-jar>
            """;
    private static final String LIBERTY_BINDING = """
            <ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.1">
              <message-driven name="%1$s">
                <jca-adapter activation-spec-binding-name="%1$s/%1$s" destination-binding-name="jms/%1$s"/>
              </message-driven>
            </ejb-jar-bnd>
            """;
    /** The override in docs/reference/existing-applications.md. */
    private static final String WILDFLY_DESTINATION = """
            <jms-destination>
              <name>java:app/jms/named</name>
              <interface-name>jakarta.jms.Queue</interface-name>
              <class-name>io.github.backstop.ra.BackstopQueue</class-name>
              <resource-adapter>backstop</resource-adapter>
              <property><name>baseQueueName</name><value>PROBE.DEFINED_BY_NAME</value></property>
            </jms-destination>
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

    /** Returns those that do not rely on the way in which Liberty binds a destination. */
    static Set<ProbeBean> portable() {
        return EnumSet.complementOf(EnumSet.range(DESTINATION_REF, OBJECT_PLACEHOLDER));
    }

    boolean readsTopic() {
        return name().startsWith("TOPIC");
    }

    String destination() {
        return (readsTopic() ? "topic://" : "PROBE.") + name();
    }

    /** Whether a text sent to its destination is expected on PROBE.ECHO. */
    boolean echoes() {
        return !Set.of(KEPT, TLS_ON_PLAIN, WRONG_PEER, UNRESOLVED).contains(this);
    }

    String archive() {
        return name() + ".jar";
    }

    /** @param overrideDefinition whether the descriptor completes a standard destination definition, for WildFly */
    void write(OrderBackend backend, boolean overrideDefinition) throws IOException {
        String override = overrideDefinition && this == DEFINED_BY_NAME ? WILDFLY_DESTINATION : "";
        String config = backend.localize(ProbeResource.format(properties, PROPERTY, ""));
        String binding = this != MAPPED_NAME ? ""
                : "<activation-config>" + PROPERTY.formatted("destinationLookup", "jms/" + this)
                        + "</activation-config>";
        Path file = backend.site().directory().resolve(archive());
        Archive archive = new Archive().classes("", type)
                .text("META-INF/glassfish-ejb-jar.xml", PAYARA_BINDING.formatted(name(), binding));
        if (this == MAPPED_NAME) {
            archive.text("META-INF/jboss-ejb3.xml", WILDFLY_BINDING.formatted(name(), binding));
        }
        if (this == OBJECT_BINDING) {
            archive.text("META-INF/ibm-ejb-jar-bnd.xml", LIBERTY_BINDING.formatted(name()));
        }
        if (this == DEFINED || !override.isEmpty()) {
            // WildFly creates a defined destination with the application's class loader
            archive.text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nDependencies: deployment.backstop.rar\n");
        }
        if (type == JavaxBean.class) {
            archive.text("META-INF/ejb-jar.xml", DESCRIPTOR.formatted(
                    "xmlns='http://java.sun.com/xml/ns/j2ee' version='2.1'", name(), type.getName(), "javax",
                    "Container", config, override));
            if (backend.site().edition() == Edition.JAVAX) {
                archive.write(file);
            } else {
                convert(archive.write(file.resolveSibling("javax.jar")), file);
            }
        } else {
            archive.classes("", EchoBean.class).text("META-INF/ejb-jar.xml", DESCRIPTOR.formatted(
                    "xmlns='https://jakarta.ee/xml/ns/jakartaee' version=\"4.0\"", name(), type.getName(), "jakarta",
                    this == COMMITTING ? "Bean" : "Container", config, override)).write(file);
            backend.site().edition().adapt(file);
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
