// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.Map.entry;

import io.github.backstop.edition.ArchiveConverter;
import io.github.backstop.edition.RenamedSources;
import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.SpringVersion;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.TransactionManager;

/** Which of Backstop's editions a site has, and what that changes in its archives and set-up files. */
enum Edition {
    JAKARTA, JAVAX;

    private static final Path BUILT = Path.of("../../tools/javax-edition/target/edition/deploy").toAbsolutePath();
    private static final Path ARCHIVES = Path.of(System.getProperty("servers.target"), "archives");
    private static final Path ORDER_EXAMPLE = Path.of("../../examples/orders/src/main/java");
    private static final Map<String, String> JAVAX_FEATURES = Map.ofEntries(
            entry("mdb-4.0", "mdb-3.2"), entry("connectors-2.1", "jca-1.7"),
            entry("messaging-3.1", "jms-2.0"), entry("servlet-6.0", "servlet-4.0"),
            entry("restfulWS-3.1", "jaxrs-2.1"), entry("cdi-4.0", "cdi-2.0"),
            entry("jsonp-2.1", "jsonp-1.1"), entry("pages-3.1", "jsp-2.3"),
            entry("enterpriseBeans-4.0", "ejbLite-3.2"), entry("enterpriseBeansLite-4.0", "ejbLite-3.2"),
            entry("appSecurity-5.0", "appSecurity-3.0"));

    String wildFly() {
        return this == JAVAX ? "wildfly-javax" : "wildfly";
    }

    /** @param archive one of the Jakarta edition */
    String nameOf(String archive) {
        return this == JAVAX ? archive.replace("backstop", "backstop-javax") : archive;
    }

    /** Takes a set-up file of the Jakarta edition. */
    String setup(String text) {
        return this == JAKARTA ? text : Pattern.compile("(?<=<feature>)[^<]+").matcher(text)
                .replaceAll(feature -> JAVAX_FEATURES.getOrDefault(feature.group(), feature.group()));
    }

    /** Replaces a Jakarta archive by this edition's. Applications are compiled anew, as if written for Java EE 7. */
    Path adapt(Path archive) {
        String name = String.valueOf(archive.getFileName());
        try {
            if (this == JAVAX && name.startsWith("backstop")) {
                Files.copy(built(nameOf(name)), archive, StandardCopyOption.REPLACE_EXISTING);
            } else if (this == JAVAX && name.equals("activemq.rar")) {
                new Command(archive.getParent(), "overlay", Path.of(System.getProperty("java.home"), "bin/java"),
                        "-jar", BUILT.resolveSibling("lib/backstop-javax-overlay.jar"),
                        ARCHIVES.resolve("providers/activemq-javax.rar"), built("backstop-javax.rar"), archive).run();
            } else if (this == JAVAX && name.equals("order-service.jar")) {
                compile(archive, List.of(ORDER_EXAMPLE), 8);
            } else if (this == JAVAX && !name.equals("h2.jar")) {
                compile(archive, List.of(Path.of("src/main/java"), Path.of("src/test/java")), 17);
            }
            return archive;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Begins a WAR with Spring's JMS support, which for the javax edition is the last version for Java EE. */
    Archive warWithSpring() throws IOException, URISyntaxException {
        Archive war = new Archive();
        if (this == JAKARTA) {
            return war.libraries("WEB-INF/lib/", JmsTemplate.class, ApplicationContext.class, BeanFactory.class,
                    SpringVersion.class, TransactionManager.class, LogFactory.class, Observation.class, KeyValue.class);
        }
        try (Stream<Path> jars = Files.list(ARCHIVES.resolve("spring-javax"))) {
            for (Path jar : jars.toList()) {
                war.file("WEB-INF/lib/", jar);
            }
        }
        return war;
    }

    /** A file of the javax edition's deploy directory. */
    static Path built(String name) {
        return BUILT.resolve(name);
    }

    private static void compile(Path archive, List<Path> sources, int release) throws IOException {
        List<Path> provided = List.of(ARCHIVES.resolve("javaee-api-7.jar"), ARCHIVES.resolve("allclient.jar"));
        ArchiveConverter.convert(Map.of(archive, archive), new RenamedSources(sources, provided, release), null,
                Files.createTempDirectory(archive.getParent(), "javax"));
    }
}
