// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.common.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Compares files by content, without the order and times of an archive's entries, which each build changes. */
final class Checksums {
    private static final Pattern ARCHIVE = Pattern.compile("(?i).*\\.[ejrw]ar");
    private static final int DEEPEST = 4;

    private final Map<Path, String> known = new HashMap<>();

    /** Reads each file once. */
    String of(Path file) throws IOException {
        if (!known.containsKey(file)) {
            known.put(file, ofFile(file, name -> true, 0));
        }
        return known.get(file);
    }

    String of(List<Path> files) throws IOException {
        Set<String> all = new TreeSet<>();
        for (Path file : files) {
            all.add(of(file));
        }
        return String.join(",", all);
    }

    /** Leaves out what differs between releases of Backstop: its own jars, and the descriptors that it writes. */
    static String ofTheTeamsCode(List<Path> files) throws IOException {
        Set<String> all = new TreeSet<>();
        for (Path file : files) {
            if (!isBackstopsJar(file)) {
                all.add(ofFile(file, name -> name.endsWith(".class"), 0));
            }
        }
        return String.join(",", all);
    }

    static boolean isBackstopsJar(Path file) {
        return file.getFileName().toString().matches("backstop-(jdbc|postgresql).*\\.jar");
    }

    private static String ofFile(Path file, Predicate<String> counts, int depth) throws IOException {
        List<String> entries = new ArrayList<>();
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                boolean nested = depth < DEEPEST && ARCHIVE.matcher(entry.getName()).matches();
                if (nested || counts.test(entry.getName())) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        entries.add((nested ? ofNested(in, counts, depth + 1) : ofBytes(in)) + entry.getName());
                    }
                }
            }
        } catch (ZipException noArchive) {
            try (InputStream in = Files.newInputStream(file)) {
                return ofBytes(in);
            }
        }
        Collections.sort(entries);
        return Sha256.hex(String.join("\n", entries));
    }

    /** A stream would skip what only the archive's directory lists. */
    private static String ofNested(InputStream archive, Predicate<String> counts, int depth) throws IOException {
        Path copy = Files.createTempFile("backstop-install", ".zip");
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                archive.transferTo(out);
            }
            return ofFile(copy, counts, depth);
        } finally {
            Files.delete(copy);
        }
    }

    private static String ofBytes(InputStream in) throws IOException {
        return HexFormat.of().formatHex(Sha256.of(in));
    }
}
