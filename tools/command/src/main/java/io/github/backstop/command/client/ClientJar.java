// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A copy of IBM's client that the user has. */
record ClientJar(Path file, Client client, String version) {
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+){3}");

    static ClientJar read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no file " + file);
        }
        Optional<Client> client;
        String declared;
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            client = Client.in(Files.newInputStream(file));
            declared = Optional.ofNullable(jar.getManifest()).map(manifest -> manifest.getMainAttributes()
                    .getValue(Attributes.Name.IMPLEMENTATION_VERSION)).orElse("");
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + " cannot be read as a jar: " + e.getMessage(), e);
        }
        Matcher version = VERSION.matcher(declared);
        if (client.isEmpty() || !version.lookingAt()) {
            throw new IOException(file + " is not IBM's client; name " + Client.JAKARTA.artifact() + ".jar, or "
                    + Client.JAVAX.artifact() + ".jar for the javax edition");
        }
        return new ClientJar(file, client.get(), version.group());
    }

    /** As Maven names it, so that a listing of the archive shows the version. */
    String name() {
        return client.artifact() + "-" + version + ".jar";
    }
}
