// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.booking.ClerkBean;
import io.github.backstop.servers.booking.RatesCache;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A distribution's backstop.ear with a {@link ClerkBean}, under another name. Only billing keeps the console.
 *
 * @param properties of the bean's activation, separated by spaces
 */
record AdapterEar(Installation shop, String name, String properties) {
    static final String BILLING = "billing";

    /** Its only pool is the application's. */
    void writeForPayara() throws IOException {
        write(bean("java:app/jms/out", "jdbc/shop").text("META-INF/glassfish-ejb-jar.xml", """
                <glassfish-ejb-jar><enterprise-beans><ejb><ejb-name>Clerk</ejb-name><mdb-resource-adapter>
                  <resource-adapter-mid>%s#backstop</resource-adapter-mid>
                </mdb-resource-adapter></ejb></enterprise-beans></glassfish-ejb-jar>""".formatted(name)));
        try (FileSystem ear = FileSystems.newFileSystem(shop.file(name + ".ear"))) {
            Files.writeString(ear.getPath("META-INF/glassfish-resources.xml"), """
                    <!DOCTYPE resources PUBLIC
                      "-//GlassFish.org//DTD GlassFish Application Server 3.1 Resource Definitions//EN"
                      "http://glassfish.org/dtds/glassfish-resources_1_5.dtd">
                    <resources>
                      <connector-connection-pool name="java:app/mq/pool" resource-adapter-name="%s#backstop"
                        connection-definition-name="jakarta.jms.ConnectionFactory" transaction-support="XATransaction"/>
                      <connector-resource pool-name="java:app/mq/pool" jndi-name="java:app/jms/out"/>
                    </resources>""".formatted(name));
        }
    }

    void writeForWildFly() throws IOException {
        write(bean("java:/jms/out", "java:/jdbc/shop").file("META-INF/",
                shop.file("examples/sample-bean/src/main/resources/META-INF/jboss-ejb3.xml")));
    }

    void writeForLiberty() throws IOException {
        write(bean("jms/out", "jdbc/shop"));
    }

    private Archive bean(String factory, String dataSource) throws IOException {
        return new Archive().classes("", ClerkBean.class, RatesCache.class).text("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><enterprise-beans><message-driven>
                  <ejb-name>Clerk</ejb-name><ejb-class>%s</ejb-class>
                  <messaging-type>jakarta.jms.MessageListener</messaging-type>
                  <transaction-type>Container</transaction-type>
                  <activation-config>%s</activation-config>
                  <resource-ref><res-ref-name>factory</res-ref-name>
                    <res-type>jakarta.jms.ConnectionFactory</res-type><lookup-name>%s</lookup-name></resource-ref>
                  <resource-ref><res-ref-name>shop</res-ref-name>
                    <res-type>javax.sql.DataSource</res-type><lookup-name>%s</lookup-name></resource-ref>
                </message-driven></enterprise-beans></ejb-jar>""".formatted(ClerkBean.class.getName(),
                ProbeResource.format(properties, ProbeBean.PROPERTY, ""), factory, dataSource));
    }

    private void write(Archive bean) throws IOException {
        Path shipped = shop.file("deploy/backstop.ear");
        if (!Files.exists(shipped)) {
            Distribution.addExtras(shop.site());
        }
        Path draft = Files.copy(shipped, shop.file("draft.zip"));
        try (FileSystem ear = FileSystems.newFileSystem(draft)) {
            bean.write(ear.getPath("clerk.jar"));
            Path descriptor = ear.getPath("META-INF/application.xml");
            String modules = Files.readString(descriptor)
                    .replace("<application-name>backstop", "<application-name>" + name)
                    .replace("<library-directory>", "<module><ejb>clerk.jar</ejb></module><library-directory>");
            if (!name.equals(BILLING)) {
                Files.delete(ear.getPath("backstop-console.war"));
                modules = modules.replaceFirst("(?s)<module>\\s*<web>.*?</module>", "");
            }
            Files.writeString(descriptor, modules);
        }
        // Liberty watches the file
        Files.move(draft, shop.file(name + ".ear"), StandardCopyOption.ATOMIC_MOVE);
    }
}
