// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.booking.HaltingBean;
import io.github.backstop.servers.booking.LingeringBean;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the stand-in for IBM's adapter into a site's backstop.rar, and makes the port of every bean wrap it. */
final class ChaosStandIn {
    private static final Path CLASSES = Path.of("../../rar-overlay/target/test-classes");
    private static final String BEAN = """
            <message-driven><ejb-name>%s</ejb-name><activation-config>%s</activation-config></message-driven>
            """;
    private static final String PROPERTY = """
            <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
            <activation-config-property-value>%s</activation-config-property-value></activation-config-property>
            """;

    private ChaosStandIn() { }

    static void wrap(ChaosPorts ports, Site site, JarOutputStream application) throws IOException {
        addClasses(site.directory().resolve("backstop.rar"));
        String properties = PROPERTY.formatted("delegateClass", "com.ibm.mq.jakarta.connector.ResourceAdapterImpl")
                + PROPERTY.formatted("delegateProperties", "habit=" + System.getProperty("chaos.habit", "EAGER"))
                + PROPERTY.formatted("delegateActivationProperties",
                        "hostName=127.0.0.1;queueManager=QM1;port=" + site.mqPort());
        application.putNextEntry(new JarEntry("META-INF/ejb-jar.xml"));
        application.write(Stream.concat(ports.beans().stream(), Stream.of(HaltingBean.class, LingeringBean.class))
                .map(bean -> BEAN.formatted(bean.getSimpleName(), properties)).collect(Collectors.joining("",
                        "<ejb-jar xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"4.0\"><enterprise-beans>",
                        "</enterprise-beans></ejb-jar>")).getBytes(StandardCharsets.UTF_8));
    }

    static void addClasses(Path rar) throws IOException {
        Archive jar = new Archive();
        try (Stream<Path> files = Files.walk(CLASSES.resolve("com/ibm"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                jar.file(CLASSES.relativize(file.getParent()) + "/", file);
            }
        }
        try (FileSystem archive = FileSystems.newFileSystem(rar)) {
            jar.write(archive.getPath("stand-in.jar"));
        }
    }
}
