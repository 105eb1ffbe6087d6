// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the WAR that declares a bean for each receiver. */
final class BeanArchive {

    private static final List<String> CLASSES = List.of("mdb/app/ControlServlet", "mdb/app/Meter", "mdb/app/BareLoop",
            "mdb/app/BareLoop$Branch", "mdb/app/DeliveryLog", "mdb/app/PortReads", "mdb/app/AllocatingBean",
            "process/Line");

    private BeanArchive() { }

    static void write(Path war, List<Receiver> receivers, Class<?> type) throws IOException {
        List<Receiver> deployed = receivers.stream().filter(one -> one.kind() != Receiver.Kind.BARE).toList();
        String beans = deployed.stream().map(one -> bean(one, type)).collect(Collectors.joining());
        String bindings = deployed.stream().map(BeanArchive::binding).collect(Collectors.joining());
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.putNextEntry(new ZipEntry("WEB-INF/ejb-jar.xml"));
            zip.write("""
                    <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                    <enterprise-beans>%s</enterprise-beans></ejb-jar>
                    """.formatted(beans).getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("WEB-INF/glassfish-ejb-jar.xml"));
            zip.write(("<glassfish-ejb-jar><enterprise-beans>" + bindings + "</enterprise-beans></glassfish-ejb-jar>")
                    .getBytes(StandardCharsets.UTF_8));
            for (String name : classes(type)) {
                String resource = "/" + name + ".class";
                try (InputStream bytes = BeanArchive.class.getResourceAsStream(resource)) {
                    zip.putNextEntry(new ZipEntry("WEB-INF/classes" + resource));
                    bytes.transferTo(zip);
                }
            }
        }
    }

    /** Leaves out other beans, because the server would look up their resources. */
    private static List<String> classes(Class<?> bean) {
        return Stream.concat(CLASSES.stream().map(name -> "io/github/backstop/bench/" + name),
                Stream.of(bean.getNestMembers()).map(type -> type.getName().replace('.', '/'))).toList();
    }

    private static String binding(Receiver receiver) {
        return """
                <ejb><ejb-name>%s</ejb-name>
                <mdb-resource-adapter><resource-adapter-mid>%s</resource-adapter-mid></mdb-resource-adapter></ejb>
                """.formatted(receiver.queue(), receiver.adapter());
    }

    private static String bean(Receiver receiver, Class<?> type) {
        StringBuilder properties = new StringBuilder();
        receiver.activation().forEach((name, value) -> properties.append(property(name, value)));
        return """
                <message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class>
                <messaging-type>jakarta.jms.MessageListener</messaging-type>
                <transaction-type>Container</transaction-type>
                <activation-config>%s</activation-config></message-driven>
                """.formatted(receiver.queue(), type.getName(), properties);
    }

    private static String property(String name, String value) {
        return """
                <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
                <activation-config-property-value>%s</activation-config-property-value></activation-config-property>
                """.formatted(name, value);
    }
}
