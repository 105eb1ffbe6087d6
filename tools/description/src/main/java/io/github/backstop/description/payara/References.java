// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/** Collects the variables that Payara reads from its environment, as <code>${ENV=NAME}</code>. */
final class References {
    private static final Pattern ANY = Pattern.compile("\\$\\{ENV=([A-Za-z_]\\w*)([:}])");

    private final Set<String> all = new TreeSet<>();
    private final Set<String> required = new TreeSet<>();

    /** Returns the variable's name if the value consists of nothing else. */
    static Optional<String> whole(String value) {
        Matcher found = ANY.matcher(value);
        return found.matches() && found.group(2).equals("}") ? Optional.of(found.group(1)) : Optional.empty();
    }

    static String to(String name) {
        return "${ENV=" + name + "}";
    }

    Set<String> all() {
        return all;
    }

    /** Returns those that have no default. */
    Set<String> required() {
        return required;
    }

    void add(String text) {
        ANY.matcher(text).results().forEach(found -> {
            all.add(found.group(1));
            if (found.group(2).equals("}")) {
                required.add(found.group(1));
            }
        });
    }

    /** Adds those of an application's descriptors, annotations and properties. */
    void addArchive(Path archive) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
            addEntries(in);
        }
    }

    private void addEntries(InputStream archive) throws IOException {
        ZipInputStream zip = new ZipInputStream(archive, StandardCharsets.ISO_8859_1);
        try {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String extension = entry.getName().substring(entry.getName().lastIndexOf('.') + 1);
                if (Set.of("jar", "war").contains(extension)) {
                    addEntries(zip);
                } else if (Set.of("xml", "class", "properties").contains(extension)) {
                    add(new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
                }
            }
        } catch (ZipException unreadable) {
            // Whether such an archive can be deployed is for Payara to say.
        }
    }
}
