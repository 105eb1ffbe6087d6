// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.ArchivePath;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;

/** Beans on a provider's own adapter, with no port in front of them: the interceptor's jars, and nothing else of ours. */
final class PlainApplication {

    static final String NAME = "plain-beans";
    /** Its policy is the annotation. */
    static final String GUARDED = "GUARDED";
    /** Its policy is in ejb-jar.xml alone. */
    static final String DESCRIBED = "DESCRIBED";

    /** The descriptor binds the interceptor to these, although they have the annotation. */
    private static final List<String> TWICE = List.of("PLAIN.NOT.SUPPORTED", "PLAIN.NO.XA");
    private static final String NAMESPACE = "https://jakarta.ee/xml/ns/jakartaee";
    private static final String BEANS = "plain-beans.jar";

    private PlainApplication() {
    }

    /** The beans that every provider has. */
    static List<PlainBean> beans(Provider provider) {
        return List.of(new PlainBean(GUARDED, "GuardedBean", "Container", Map.of(), Map.of()),
                new PlainBean(DESCRIBED, "ScriptedBean", "Container", Map.of("backoutThreshold", "2",
                        "backoutRequeueQueue", "DESCRIBED.BOQ", "requeueConnectionFactory", provider.factory()),
                        Map.of()),
                PlainBean.guarded("PLAIN.UNMANAGED", "Bean"), PlainBean.guarded("PLAIN.NOT.SUPPORTED", "NotSupported"),
                new PlainBean("PLAIN.DESCRIBED", "ScriptedBean", "Bean", Map.of("backoutThreshold", "3",
                        "backoutRequeueQueue", "PLAIN.DESCRIBED.BOQ", "requeueConnectionFactory", provider.factory()),
                        Map.of()),
                PlainBean.guarded("PLAIN.NO.XA", "Container").withType("FirstMoveFailsBean")
                        .withPolicy("requeueConnectionFactory", provider.factoryWithoutXa()));
    }

    static EnterpriseArchive on(Provider provider, String name, List<PlainBean> plain) {
        JavaArchive beans = ShrinkWrap.create(ZipImporter.class, BEANS).importFrom(Archives.beans())
                .as(JavaArchive.class)
                .addAsManifestResource(new StringAsset(ejbJar(provider, plain)), "ejb-jar.xml")
                .addAsManifestResource(new StringAsset(binding(provider, plain)), "glassfish-ejb-jar.xml")
                .addAsManifestResource(new StringAsset("<beans xmlns=\"%s\" version=\"4.0\" "
                        .formatted(NAMESPACE) + "bean-discovery-mode=\"annotated\"/>"), "beans.xml");
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class, name + ".ear")
                .merge(Archives.ear("backstop-no-rar.ear"), PlainApplication::isLibrary);
        ear.addAsModule(beans);
        return ear.setApplicationXML(new StringAsset("""
                <application xmlns="%s" version="10">
                <module><ejb>%s</ejb></module>
                <library-directory>lib</library-directory>
                </application>
                """.formatted(NAMESPACE, BEANS)));
    }

    private static boolean isLibrary(ArchivePath path) {
        return path.get().startsWith("/lib/");
    }

    private static String ejbJar(Provider provider, List<PlainBean> beans) {
        return """
                <ejb-jar xmlns="%s" version="4.0">
                <enterprise-beans>
                %s
                </enterprise-beans>
                <interceptors>
                <interceptor>
                <interceptor-class>io.github.backstop.ejb.BackoutInterceptor</interceptor-class>
                </interceptor>
                </interceptors>
                <assembly-descriptor>
                %s
                %s
                </assembly-descriptor>
                </ejb-jar>
                """.formatted(NAMESPACE, each(beans, bean -> bean(provider, bean)),
                each(beans, bean -> !bean.transactions().equals("NotSupported") ? "" : """
                <container-transaction>
                <method><ejb-name>%s</ejb-name><method-name>*</method-name></method>
                <trans-attribute>NotSupported</trans-attribute>
                </container-transaction>
                """.formatted(bean.ejbName())),
                each(beans, bean -> !bean.type().equals("ScriptedBean") && !TWICE.contains(bean.queue()) ? "" : """
                <interceptor-binding>
                <ejb-name>%s</ejb-name>
                <interceptor-class>io.github.backstop.ejb.BackoutInterceptor</interceptor-class>
                </interceptor-binding>
                """.formatted(bean.ejbName())));
    }

    private static String each(List<PlainBean> beans, Function<PlainBean, String> element) {
        return beans.stream().map(element).collect(Collectors.joining());
    }

    private static String bean(Provider provider, PlainBean bean) {
        Map<String, String> activation = new LinkedHashMap<>(provider.plain());
        activation.putAll(bean.activation());
        activation.putAll(Map.of("destination", bean.queue(), "destinationType", "jakarta.jms.Queue"));
        return """
                <message-driven>
                <ejb-name>%5$s</ejb-name>
                <ejb-class>io.github.backstop.it.beans.%2$s</ejb-class>
                <messaging-type>jakarta.jms.MessageListener</messaging-type>
                <transaction-type>%6$s</transaction-type>
                <activation-config>%3$s</activation-config>
                <env-entry><env-entry-name>port</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
                <env-entry-value>%1$s</env-entry-value></env-entry>
                %4$s
                <resource-ref><res-ref-name>requeue</res-ref-name>
                <res-type>jakarta.jms.ConnectionFactory</res-type><res-auth>Container</res-auth></resource-ref>
                </message-driven>
                """.formatted(bean.queue(), bean.type(), activation.entrySet().stream().map(property -> """
                <activation-config-property>
                <activation-config-property-name>%s</activation-config-property-name>
                <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property>
                """.formatted(property.getKey(), property.getValue())).collect(Collectors.joining()),
                bean.policy().entrySet().stream().map(entry -> """
                <env-entry><env-entry-name>backstop/%s</env-entry-name>
                <env-entry-type>java.lang.String</env-entry-type>
                <env-entry-value>%s</env-entry-value></env-entry>
                """.formatted(entry.getKey(), entry.getValue())).collect(Collectors.joining()),
                bean.ejbName(), bean.transactions().equals("Bean") ? "Bean" : "Container");
    }

    private static String binding(Provider provider, List<PlainBean> beans) {
        return """
                <glassfish-ejb-jar>
                <enterprise-beans>
                %s
                </enterprise-beans>
                </glassfish-ejb-jar>
                """.formatted(each(beans, bean -> binding(provider, bean.ejbName())));
    }

    private static String binding(Provider provider, String bean) {
        return """
                <ejb>
                <ejb-name>%s</ejb-name>
                <resource-ref><res-ref-name>requeue</res-ref-name><jndi-name>%s</jndi-name></resource-ref>
                <mdb-resource-adapter><resource-adapter-mid>%s</resource-adapter-mid></mdb-resource-adapter>
                </ejb>
                """.formatted(bean, provider.factory(), provider.adapter().raName());
    }
}
