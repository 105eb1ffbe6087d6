// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.migrated.BoundBean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A Liberty server whose beans are bound in their archives, in its configuration, in both or not at all. Each place
 * names queues of its own, so the queues that a bean uses tell which binding is in force.
 */
final class BoundApplications {
    static final List<String> ARCHIVES = List.of("shop.ear", "alone.jar", "web.war", "plain.war");
    static final List<String> OUTPUTS = List.of("out", "LOOKUP", "ARCHIVE", "SERVER", "DROPIN");
    private static final List<String> INPUTS = List.of("DEFAULT", "ARCHIVE", "ARCHIVE.Q", "SERVER", "SERVER.Q",
            "DROPIN");

    /** What a place binds of a bean. The first argument is the bean, and the second the place. */
    private enum Binding {
        NONE(""),
        PORT("<listener-port name='%1$s.%2$s'/>"),
        SPEC("<jca-adapter activation-spec-binding-name='%1$s.%2$s'/>"),
        OUT("<resource-env-ref name='jms/out' binding-name='jms/%2$s'/>"),
        REFS(OUT.xml + "<resource-env-ref name='jms/copy' binding-name='jms/%2$s'/>"
                + "<env-entry name='mode' value='%2$s'/>"),
        ALL("<jca-adapter activation-spec-binding-name='%1$s.%2$s' destination-binding-name='jms/%1$s.%2$s.Q'/>"
                + REFS.xml);

        private final String xml;

        Binding(String xml) {
            this.xml = xml;
        }

        String of(String bean, String place) {
            return this == NONE ? "" : ("<message-driven id='%1$s' name='%1$s'>" + xml + "</message-driven>")
                    .formatted(bean, place);
        }
    }

    final List<String> beans = new ArrayList<>();
    final List<String> inputs = new ArrayList<>();
    private final StringBuilder resources = new StringBuilder();
    private final Site site;

    /** Writes the server's directory, in which Backstop stands in for IBM's adapter. */
    BoundApplications(Site site) throws IOException {
        this.site = site;
        Files.createDirectories(archive(""));
        Files.copy(site.directory().resolve("backstop.rar"), archive("wmq.jakarta.jmsra.rar"));
        String applications = enterpriseApplication() + ejbApplication() + webApplications();
        OUTPUTS.forEach(this::queue);
        site.write("""
                <server>
                  <featureManager>
                    <feature>mdb-4.0</feature><feature>messaging-3.1</feature><feature>connectors-2.1</feature>
                    <feature>jndi-1.0</feature><feature>servlet-6.0</feature>
                  </featureManager>
                  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="-1" httpsPort="-1"/>
                  <variable name="place" value="SERVER"/>
                  <resourceAdapter id="mq" location="${server.config.dir}/apps/wmq.jakarta.jmsra.rar"/>
                  <jmsConnectionFactory jndiName="jms/cf"><properties.mq %s/></jmsConnectionFactory>
                  %s
                </server>""".formatted(address(), resources + applications), Liberty.SERVER + "server.xml");
    }

    Path archive(String name) {
        return site.directory().resolve(Liberty.SERVER + "apps").resolve(name);
    }

    private String enterpriseApplication() throws IOException {
        StringBuilder declared = new StringBuilder();
        StringBuilder packed = new StringBuilder();
        StringBuilder configured = new StringBuilder();
        for (Binding inArchive : List.of(Binding.NONE, Binding.PORT, Binding.ALL)) {
            for (Binding inServer : List.of(Binding.NONE, Binding.SPEC, Binding.OUT, Binding.ALL)) {
                String bean = inArchive + "_" + inServer;
                declared.append(bean("shop/pairs", bean, ""));
                packed.append(inArchive.of(bean, "ARCHIVE"));
                configured.append(inServer.of(bean, "SERVER"));
            }
        }
        String link = "<message-destination name='in' binding-name='jms/LINKED.%s.Q'/>";
        new Archive().file("", module("pairs.jar", "<enterprise-beans>" + declared + "</enterprise-beans>", packed)
                        .write(archive("pairs.jar")))
                .file("", module("linked-1.0.jar", "<module-name>links</module-name><enterprise-beans>"
                        + bean("shop/links", "LINKED", "<message-destination-link>in</message-destination-link>")
                        + "</enterprise-beans><assembly-descriptor><message-destination><message-destination-name>in"
                        + "</message-destination-name></message-destination></assembly-descriptor>",
                        link.formatted("ARCHIVE")).write(archive("linked-1.0.jar"))).write(archive("shop.ear"));
        return """
                <enterpriseApplication location="shop.ear">
                  <ejb-jar-bnd moduleName="pairs.jar">%s</ejb-jar-bnd><ejb-jar-bnd moduleName="links">%s</ejb-jar-bnd>
                </enterpriseApplication>""".formatted(configured, link.formatted("SERVER"));
    }

    private String ejbApplication() throws IOException {
        String element = "<ejbApplication id='alone' location='alone.jar'><ejb-jar-bnd id='b'>%s</ejb-jar-bnd>"
                + "</ejbApplication>";
        oneBean("alone.jar", "MERGED").write(archive("alone.jar"));
        site.write("<server>" + element.formatted(Binding.OUT.of("MERGED", "DROPIN")) + "</server>",
                Liberty.SERVER + "configDropins/defaults/alone.xml");
        site.write("<server>" + element.formatted(Binding.SPEC.of("MERGED", "DROPIN")) + "</server>",
                Liberty.SERVER + "configDropins/overrides/alone.xml");
        return element.formatted(Binding.SPEC.of("MERGED", "SERVER"));
    }

    private String webApplications() throws IOException {
        oneBean("web.war", "WEB").text("WEB-INF/ibm-web-bnd.xml", bindings("web-bnd",
                Binding.REFS.xml.formatted("", "ARCHIVE"))).write(archive("web.war"));
        site.write("<server><webApplication location='web.war'><web-bnd>" + Binding.OUT.xml.formatted("", "${place}")
                + "</web-bnd></webApplication></server>", Liberty.SERVER + "web.xml");
        oneBean("plain.war", "PLAIN").write(archive("plain.war"));
        return "<include location='web.xml'/><application location='plain.war'><ejb-jar-bnd moduleName='other'>"
                + Binding.ALL.of("PLAIN", "SERVER") + "</ejb-jar-bnd></application>";
    }

    private Archive oneBean(String file, String name) throws IOException {
        return module(file, "<enterprise-beans>" + bean(file.replaceFirst("\\..*", ""), name, "")
                + "</enterprise-beans>", Binding.SPEC.of(name, "ARCHIVE"));
    }

    private static Archive module(String file, String declarations, CharSequence bindings) throws IOException {
        boolean web = file.endsWith(".war");
        String directory = web ? "WEB-INF/" : "META-INF/";
        return new Archive().classes(web ? "WEB-INF/classes/" : "", BoundBean.class)
                .text(directory + "beans.xml", "<beans xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0' "
                        + "bean-discovery-mode='annotated'/>")
                .text(directory + "ejb-jar.xml", "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'>"
                        + declarations + "</ejb-jar>")
                .text(directory + "ibm-ejb-jar-bnd.xml", bindings("ejb-jar-bnd", bindings.toString()));
    }

    private static String bindings(String root, String children) {
        return "<%1$s xmlns='http://websphere.ibm.com/xml/ns/javaee' version='1.1'>%2$s</%1$s>".formatted(root,
                children.replaceAll(" id='\\w+'", ""));
    }

    /** Adds the queues and specifications that the bean could be bound to, and returns its declaration. */
    private String bean(String module, String name, String link) {
        beans.add(name);
        for (String place : INPUTS) {
            String queue = name + "." + place;
            inputs.add(queue);
            queue(queue);
            if (!place.endsWith(".Q")) {
                resources.append("""
                        <jmsActivationSpec id="%s"><properties.mq destinationRef="%s" maxPoolDepth="1" %s/>
                        </jmsActivationSpec>
                        """.formatted(place.equals("DEFAULT") ? module + "/" + name : queue, queue, address()));
            }
        }
        return """
                <message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type>%s
                  <env-entry><env-entry-name>mode</env-entry-name><env-entry-type>java.lang.String</env-entry-type>
                    <env-entry-value>DEFAULT</env-entry-value></env-entry>
                </message-driven>""".formatted(name, BoundBean.class.getName(), link);
    }

    private void queue(String name) {
        resources.append("<jmsQueue id='%1$s' jndiName='jms/%1$s'><properties.mq baseQueueName='%1$s'/></jmsQueue>\n"
                .formatted(name));
    }

    private String address() {
        return "queueManager='QM1' hostName='127.0.0.1' port='" + site.mqPort() + "'";
    }
}
