// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.edition.internal.ArchiveConverter;
import io.github.backstop.edition.internal.RenamedSources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Which of Backstop's editions a site has, and what that changes in its archives and set-up files. */
enum Edition {
    JAKARTA, JAVAX;

    private static final Path BUILT = Path.of("../../tools/javax-edition/target/edition/deploy");
    private static final Path ORDER_EXAMPLE = Path.of("../../examples/orders/src/main/java");
    private static final Map<String, String> JAVAX_FEATURES = Map.of("mdb-4.0", "mdb-3.2", "connectors-2.1", "jca-1.7",
            "messaging-3.1", "jms-2.0", "servlet-6.0", "servlet-4.0", "restfulWS-3.1", "jaxrs-2.1",
            "cdi-4.0", "cdi-2.0", "jsonp-2.1", "jsonp-1.1", "pages-3.1", "jsp-2.3",
            "enterpriseBeans-4.0", "ejbLite-3.2", "appSecurity-5.0", "appSecurity-3.0");

    String wildFly() {
        return this == JAVAX ? "wildfly-javax" : "wildfly";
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
                Files.copy(built(name.replace("backstop", "backstop-javax")), archive,
                        StandardCopyOption.REPLACE_EXISTING);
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

    /** A file of the javax edition's deploy directory. */
    static Path built(String name) {
        return BUILT.resolve(name);
    }

    private static void compile(Path archive, List<Path> sources, int release) throws IOException {
        Path api = Path.of(System.getProperty("servers.target"), "archives/javaee-api-7.jar");
        ArchiveConverter.convert(Map.of(archive, archive), new RenamedSources(sources, List.of(api), release), null,
                Files.createTempDirectory(archive.getParent(), "javax"));
    }
}
