// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Builds a small jar or war from classes of the tests. */
final class Archive {

    private final Map<String, byte[]> entries = new TreeMap<>();

    Archive text(String name, String text) {
        entries.put(name, text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    Archive classes(String prefix, Class<?>... types) throws IOException {
        for (Class<?> type : types) {
            for (Class<?> member : type.getNestMembers()) {
                String name = member.getName().replace('.', '/') + ".class";
                try (InputStream in = member.getResourceAsStream("/" + name)) {
                    entries.put(prefix + name, in.readAllBytes());
                }
            }
        }
        return this;
    }

    /** Adds the jars that hold these classes. */
    Archive libraries(String prefix, Class<?>... types) throws IOException, URISyntaxException {
        for (Class<?> type : types) {
            file(prefix, Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        return this;
    }

    Archive file(String prefix, Path file) throws IOException {
        entries.put(prefix + file.getFileName(), Files.readAllBytes(file));
        return this;
    }

    Path write(Path file) throws IOException {
        Set<String> directories = new HashSet<>();
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                String name = entry.getKey();
                // servers recognize a kind of archive by its directory entries
                for (int slash = name.indexOf('/'); slash > 0; slash = name.indexOf('/', slash + 1)) {
                    if (directories.add(name.substring(0, slash))) {
                        jar.putNextEntry(new JarEntry(name.substring(0, slash + 1)));
                    }
                }
                jar.putNextEntry(new JarEntry(name));
                jar.write(entry.getValue());
            }
        }
        return file;
    }
}
