// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An application of a domain. Payara names it itself, because the beans' {@code java:global} names depend on that.
 *
 * @param archive Payara's copy, under the name of the file that was deployed; none for a deployed directory
 */
record Deployment(String name, Path unpacked, Optional<Path> archive) {
    private static final Set<String> CONSOLES = Set.of("backstop-no-rar", "backstop-console");
    private static final Pattern BOUND = Pattern.compile("<resource-adapter-mid>\\s*backstop\\s*<");

    static List<Deployment> all(Domain domain, DomainXml xml) {
        Path applications = domain.directory().resolve("applications");
        return xml.applications().stream().map(name -> {
            String directory = name.replace(':', '~'); // before a version
            File[] copies = applications.resolve("__internal").resolve(directory).toFile()
                    .listFiles(file -> file.getName().matches("(?i)[^.].*\\.[ejrw]ar"));
            return new Deployment(name, applications.resolve(directory),
                    copies == null || copies.length != 1 ? Optional.empty() : Optional.of(copies[0].toPath()));
        }).toList();
    }

    /** Returns the one that is this adapter, console or application. */
    static Optional<Deployment> of(ServerObject object, List<Deployment> all) {
        List<Deployment> ofItsKind = all.stream().filter(one -> one.kind() == object.kind()).toList();
        return ofItsKind.stream().filter(one -> one.kind() != Kind.APPLICATION || one.fileName().equals(object.name()))
                .findFirst().or(() -> ofItsKind.stream().filter(one -> one.isNamedLike(object.name())).findFirst());
    }

    private boolean isNamedLike(String file) {
        int dot = file.lastIndexOf('.');
        return name.equals(file) || (dot > 0 && name.equals(file.substring(0, dot))
                && (archive.isEmpty() || fileName().endsWith(file.substring(dot))));
    }

    Kind kind() {
        if (name.equals(ObjectResources.ADAPTER)) {
            return Kind.ADAPTER;
        }
        return CONSOLES.contains(name) ? Kind.CONSOLE : Kind.APPLICATION;
    }

    String fileName() {
        return archive.map(file -> file.getFileName().toString()).orElse(name);
    }

    /** Returns whether a descriptor binds one of its beans to Backstop's adapter. */
    boolean usesTheAdapter() throws IOException {
        if (!Files.isDirectory(unpacked)) {
            return false;
        }
        try (Stream<Path> descriptors = Files.find(unpacked, 3, (file, attributes) ->
                file.getFileName().toString().matches("(glassfish|payara|sun)-ejb-jar\\.xml"))) {
            for (Path descriptor : descriptors.toList()) {
                if (BOUND.matcher(Files.readString(descriptor, StandardCharsets.ISO_8859_1)).find()) {
                    return true;
                }
            }
        }
        return false;
    }
}
