// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Finds the libraries in a directory, at any depth of archives. It reads the files because Maven's dependency graph
 * lacks what is shaded, copied or added to the javax edition.
 */
final class Inventory {
    private static final Pattern JAR = Pattern.compile(".*?([^/]+?)(?:-(\\d[^/]*))?\\.(?:jar|bin)");
    private static final Pattern MODULE = Pattern.compile(".*\\.[rwe]ar");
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
    static List<Part> of(Path home, List<Terms> allowed, String ownVersion) throws IOException {
        Inventory inventory = new Inventory(allowed, ownVersion);
        for (Map.Entry<String, Path> file : Packager.files(home).entrySet()) {
            if (isArchive(file.getKey())) {
                inventory.scan(file.getKey(), Files.readAllBytes(file.getValue()));
            }
        }
        return List.copyOf(inventory.parts.values());
    }

    private static boolean isArchive(String name) {
        return JAR.matcher(name).matches() || MODULE.matcher(name).matches();
    }

    private void scan(String place, byte[] archive) throws IOException {
        List<Coordinates> poms = new ArrayList<>();
        Map<String, byte[]> notices = new TreeMap<>();
        String declared = "";
        boolean empty = true;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                empty = false;
                String name = entry.getName();
                Matcher pom = POM.matcher(name);
                Matcher notice = NOTICE.matcher(name);
                if (isArchive(name)) {
                    scan(place + "!/" + name, zip.readAllBytes());
                } else if (pom.matches()) {
                    Properties properties = new Properties();
                    properties.load(zip);
                    poms.add(new Coordinates(pom.group(1), pom.group(2), properties.getProperty("version", "")));
                } else if (notice.matches()) {
                    notices.put(notice.group(1), zip.readAllBytes());
                } else if (name.equals(JarFile.MANIFEST_NAME)) {
                    declared = Objects.requireNonNullElse(
                            new Manifest(zip).getMainAttributes().getValue("Implementation-Version"), "");
                }
            }
        }
        Matcher jar = JAR.matcher(place);
        if (jar.matches() && !empty) {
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
