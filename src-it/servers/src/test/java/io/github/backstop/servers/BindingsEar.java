// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.ejb.BackoutInterceptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An EAR with the distribution's interceptor jar, and a bean for each way to bind it. */
final class BindingsEar {
    /** A bean, which reads the queue of its own name. */
    record Bean(String name, Class<?> type, int threshold, boolean byDescriptor, boolean byDefault, String entries) { }

    private static final String POLICY = entry("backoutThreshold", "2") + entry("backoutRequeueQueue", "MOVED")
            + entry("requeueConnectionFactory", "java:comp/env/jms/Requeue");

    static final List<Bean> BEANS = List.of(
            new Bean("Annotated", BindingsPolicyBean.class, 3, false, false, ""),
            new Bean("Twice", BindingsPolicyBean.class, 1, true, false, entry("backoutThreshold", "1")),
            new Bean("Thrice", BindingsPolicyBean.class, 3, true, true, ""),
            new Bean("Described", BindingsBean.class, 2, true, false, POLICY),
            new Bean("Defaulted", BindingsBean.class, 2, false, true, POLICY),
            new Bean("Unguarded", BindingsBean.class, 0, false, true, ""));

    private static final String INTERCEPTOR = "<interceptor-class>" + BackoutInterceptor.class.getName()
            + "</interceptor-class>";

    private BindingsEar() { }

    /** Writes bindings.ear into the unpacked distribution. */
    static void write(Path home, String factory) throws IOException {
        Path descriptors = home.resolve("examples/billing/ejb/src/main/resources/META-INF");
        Path module = new Archive().classes("", BindingsBean.class, BindingsPolicyBean.class, BindingsService.class)
                .text("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                <enterprise-beans>
                  <session><ejb-name>Service</ejb-name><local-bean/><ejb-class>%1$s</ejb-class>
                    <session-type>Stateless</session-type></session>%2$s
                </enterprise-beans>
                <interceptors><interceptor>%3$s</interceptor></interceptors>
                <assembly-descriptor>
                  <interceptor-binding><ejb-name>*</ejb-name>%3$s</interceptor-binding>%4$s
                </assembly-descriptor>
                </ejb-jar>""".formatted(BindingsService.class.getName(), each(bean -> declaration(bean, factory)),
                        INTERCEPTOR, each(BindingsEar::binding)))
                .text("META-INF/glassfish-ejb-jar.xml", "<glassfish-ejb-jar><enterprise-beans>" + each(bean -> """
                        <ejb><ejb-name>%s</ejb-name><mdb-resource-adapter>
                        <resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter></ejb>
                        """.formatted(bean.name())) + "</enterprise-beans></glassfish-ejb-jar>")
                .file("META-INF/", descriptors.resolve("jboss-ejb3.xml"))
                .file("META-INF/", descriptors.resolve("beans.xml")).write(home.resolve("beans.jar"));
        new Archive().file("", module).file("lib/", home.resolve("deploy/backstop-ejb-module.jar"))
                .text("META-INF/application.xml", "<application xmlns='https://jakarta.ee/xml/ns/jakartaee' "
                        + "version='10'><module><ejb>beans.jar</ejb></module></application>")
                .write(home.resolve("bindings.ear"));
    }

    static String each(Function<Bean, String> text) {
        return BEANS.stream().map(text).collect(Collectors.joining());
    }

    private static String declaration(Bean bean, String factory) {
        return """
                <message-driven><ejb-name>%1$s</ejb-name><ejb-class>%2$s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type><activation-config>%3$s</activation-config>%4$s
                  <resource-ref><res-ref-name>jms/Requeue</res-ref-name>
                    <res-type>jakarta.jms.ConnectionFactory</res-type><lookup-name>%5$s</lookup-name></resource-ref>
                </message-driven>
                """.formatted(bean.name(), bean.type().getName(), property("listenerPort", bean.name())
                + property("queueName", bean.name()) + property("maximumRetries", "6"), bean.entries(), factory);
    }

    private static String binding(Bean bean) {
        return bean.byDefault() && !bean.byDescriptor() ? "" : """
                <interceptor-binding><ejb-name>%s</ejb-name>%s
                  <exclude-default-interceptors>%s</exclude-default-interceptors></interceptor-binding>
                """.formatted(bean.name(), bean.byDescriptor() ? INTERCEPTOR : "", !bean.byDefault());
    }

    private static String property(String name, String value) {
        return """
                <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
                <activation-config-property-value>%s</activation-config-property-value></activation-config-property>
                """.formatted(name, value);
    }

    private static String entry(String name, String value) {
        return """
                <env-entry><env-entry-name>backstop/%s</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
                <env-entry-value>%s</env-entry-value></env-entry>
                """.formatted(name, value);
    }
}
