// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The places of IBM's client in an unpacked distribution. */
public record Distribution(Path home) {

    /** Returns the one from which this command runs, if any. */
    public static Optional<Distribution> own() throws IOException {
        try {
            Path lib = Path.of(Distribution.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                    .getParent();
            boolean unpacked = lib.endsWith("lib") && Files.isDirectory(lib.resolveSibling("deploy"));
            return unpacked ? Optional.of(new Distribution(lib.getParent())) : Optional.empty();
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    Path lib() {
        return home.resolve("lib");
    }

    /** The archives that have the adapter. */
    List<Path> adapters() throws IOException {
        List<Path> adapters = new ArrayList<>();
        for (Path directory : List.of(home.resolve("deploy"), home.resolve("maven"))) {
            if (Files.isDirectory(directory)) {
                adapters.addAll(adaptersIn(directory));
            }
        }
        return adapters;
    }

    private static List<Path> adaptersIn(Path directory) throws IOException {
        List<Path> adapters = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.toString().matches(".*\\.[re]ar")).sorted().toList()) {
                if (Files.isRegularFile(file) && AdapterArchive.needs(file).isPresent()) {
                    adapters.add(file);
                }
            }
        }
        return adapters;
    }

    /** The command's own copies. */
    List<Path> clients() throws IOException {
        List<Path> clients = new ArrayList<>();
        try (Stream<Path> files = Files.list(lib())) {
            for (Path file : files.filter(path -> path.toString().endsWith(".jar")).sorted().toList()) {
                if (Client.in(Files.newInputStream(file)).equals(Optional.of(Client.JAKARTA))) {
                    clients.add(file);
                }
            }
        }
        return clients;
    }

    /** Makes it the distribution without IBM's client. */
    public void removeClients() throws IOException {
        try (Replacements replacements = new Replacements()) {
            for (Path archive : adapters()) {
                AdapterArchive.copy(archive, replacements.draftOf(archive), Optional.empty());
            }
            clients().forEach(replacements::delete);
            replacements.apply();
        }
    }
}
