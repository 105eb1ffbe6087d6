// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/**
 * Finds the libraries in files, at any depth of archives. It reads the files because Maven's dependency graph
 * lacks what is shaded, copied or added to the javax edition.
 */
final class Inventory {
    private static final Pattern JAR = Pattern.compile(".*?([^/]+?)(?:-(\\d[^/]*))?\\.(?:jar|bin)");
    private static final Pattern ARCHIVE = Pattern.compile("\\.([jrwe]ar|bin)$");
    private static final Pattern POM = Pattern.compile("META-INF/maven/([^/]+)/([^/]+)/pom\\.properties");
    private static final Pattern NOTICE = Pattern.compile("(?i)(?:META-INF/)?((?:LICENSE|NOTICE)[^/]*)");

    private final List<Terms> allowed;
    private final String ownVersion;
    private final Map<String, Part> parts = new TreeMap<>();

    private record Coordinates(String group, String artifact, String version) { }

    private Inventory(List<Terms> allowed, String ownVersion) {
        this.allowed = allowed;
        this.ownVersion = ownVersion;
    }

    /** @throws IOException also for a library that is not allowed, or does not show its version */
    static List<Part> of(Map<String, Path> files, List<Terms> allowed, String ownVersion) throws IOException {
        Inventory inventory = new Inventory(allowed, ownVersion);
        for (Map.Entry<String, Path> file : files.entrySet()) {
            if (isArchive(file.getKey())) {
                inventory.scan(file.getKey(), Files.readAllBytes(file.getValue()));
            }
        }
        return List.copyOf(inventory.parts.values());
    }

    private static boolean isArchive(String name) {
        return ARCHIVE.matcher(name).find();
    }

    private void scan(String place, byte[] archive) throws IOException {
        if (!ZipArchiveInputStream.matches(archive, archive.length)) {
            return; // a library's data file that ends in .bin
        }
        List<Coordinates> poms = new ArrayList<>();
        Map<String, byte[]> notices = new TreeMap<>();
        String declared = "";
        // by the archive's directory, because a stream would unpack every class
        try (ZipFile zip = ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(archive))
                .setIgnoreLocalFileHeader(true).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                String name = entry.getName();
                Matcher pom = POM.matcher(name);
                Matcher notice = NOTICE.matcher(name);
                if (isArchive(name)) {
                    scan(place + "!/" + name, zip.getInputStream(entry).readAllBytes());
                } else if (pom.matches()) {
                    Properties properties = new Properties();
                    properties.load(zip.getInputStream(entry));
                    poms.add(new Coordinates(pom.group(1), pom.group(2), properties.getProperty("version", "")));
                } else if (notice.matches()) {
                    notices.put(notice.group(1), zip.getInputStream(entry).readAllBytes());
                } else if (name.equals(JarFile.MANIFEST_NAME)) {
                    declared = Objects.requireNonNullElse(new Manifest(zip.getInputStream(entry))
                            .getMainAttributes().getValue("Implementation-Version"), "");
                }
            }
        }
        Matcher jar = JAR.matcher(place);
        if (jar.matches()) {
            Coordinates self = identify(jar.group(1), Objects.requireNonNullElse(jar.group(2), declared), poms);
            Part part = add(self, place);
            part.hashes().add(DigestUtils.sha256Hex(archive));
            part.notices().putAll(notices);
            for (Coordinates other : poms) {
                if (!other.equals(self)) {
                    part.shaded().add(add(other, place).purl());
                }
            }
        }
    }

    private Coordinates identify(String name, String version, List<Coordinates> poms) {
        String own = Terms.OWN.group();
        return poms.stream().filter(pom -> pom.artifact().equals(name)).findFirst()
                .or(() -> poms.stream().filter(pom -> pom.group().equals(own)).findFirst())
                .orElseGet(() -> name.startsWith("backstop-") ? new Coordinates(own, name, ownVersion)
                        : new Coordinates("", name, version));
    }

    private Part add(Coordinates found, String place) throws IOException {
        Terms terms = Stream.concat(Stream.of(Terms.OWN), allowed.stream())
                .filter(candidate -> candidate.cover(found.group(), found.artifact())).findFirst()
                .orElseThrow(() -> new IOException(place + " has " + found.group() + ":" + found.artifact()
                        + "; read its licence, and add it to third-party.txt in tools/distribution"));
        if (found.version().isEmpty()) {
            throw new IOException(place + " does not show its version");
        }
        Part fresh = new Part(terms, found.artifact(), found.version());
        Part part = parts.computeIfAbsent(fresh.purl(), purl -> fresh);
        part.places().add(place);
        return part;
    }
}
