// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.standard.ReaderBean;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * An EJB module whose descriptor declares one class several times, usually {@link ReaderBean}.
 *
 * @param beans activation properties, as name=value with spaces between them, by ejb-name
 */
record ReaderModule(String name, Map<String, String> beans, Class<?> type) {
    private static final String PROPERTY = """
            <activation-config-property>
              <activation-config-property-name>%s</activation-config-property-name>
              <activation-config-property-value>%s</activation-config-property-value>
            </activation-config-property>""";
    private static final String BEAN = """
            <message-driven>
              <ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
              <messaging-type>jakarta.jms.MessageListener</messaging-type>
              <activation-config>%s</activation-config>
            </message-driven>""";
    private static final String BINDING = """
            <ejb>
              <ejb-name>%s</ejb-name>
              <mdb-resource-adapter><resource-adapter-mid>backstop</resource-adapter-mid></mdb-resource-adapter>
            </ejb>""";

    ReaderModule(String name, Map<String, String> beans) {
        this(name, beans, ReaderBean.class);
    }

    Path write(Site site, Class<?>... otherClasses) throws IOException {
        String declarations = eachBean(bean -> BEAN.formatted(bean, type.getName(),
                ProbeResource.format(beans.get(bean), PROPERTY, "")));
        return new Archive().classes("", type).classes("", otherClasses)
                .text("META-INF/ejb-jar.xml", "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'>"
                        + "<enterprise-beans>" + declarations + "</enterprise-beans></ejb-jar>")
                .text("META-INF/glassfish-ejb-jar.xml", "<glassfish-ejb-jar><enterprise-beans>"
                        + eachBean(BINDING::formatted) + "</enterprise-beans></glassfish-ejb-jar>")
                .write(site.directory().resolve(name + ".jar"));
    }

    String eachBean(UnaryOperator<String> text) {
        return beans.keySet().stream().sorted().map(text).collect(Collectors.joining("\n"));
    }

    /** Returns the name that Payara and WildFly give the port of a class with one bean. */
    String portOfClass() {
        return name + "/" + type.getName();
    }
}
