// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import io.github.backstop.command.client.Distribution;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.cyclonedx.exception.GeneratorException;

/** Zips the assembled directory twice, with and without IBM's client, each time with an inventory of what is in it. */
public record Packager(Path home, String version, Instant time) {
    private static final int EXECUTABLE = 0755;
    private static final int READABLE = 0644;
    private static final int OWNER_ONLY = 0600;

    /** @param args the assembled directory, which is changed; the version; the time of all entries; the two zips */
    public static void main(String[] args) throws IOException, GeneratorException {
        Packager packager = new Packager(Path.of(args[0]), args[1], Instant.parse(args[2]));
        ManualLinks.unlinkMissing(packager.home());
        packager.zip("backstop", Path.of(args[3]));
        new Distribution(packager.home()).removeClients();
        packager.zip("backstop-no-client", Path.of(args[4]));
    }

    static SortedMap<String, Path> files(Path directory) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            all.filter(Files::isRegularFile).forEach(file ->
                    files.put(directory.relativize(file).toString().replace(File.separatorChar, '/'), file));
        }
        return files;
    }

    private void zip(String product, Path target) throws IOException, GeneratorException {
        List<Part> parts = Inventory.of(home, Terms.read(), version);
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(target)) {
            add(zip, "sbom.cdx.json", Sbom.json(product, version, time, parts).getBytes(StandardCharsets.UTF_8));
            for (Map.Entry<String, byte[]> file : Licences.files(parts).entrySet()) {
                add(zip, file.getKey(), file.getValue());
            }
            for (Map.Entry<String, Path> file : files(home).entrySet()) {
                add(zip, file.getKey(), Files.readAllBytes(file.getValue()));
            }
        }
    }

    private void add(ZipArchiveOutputStream zip, String name, byte[] content) throws IOException {
        ZipArchiveEntry entry = new ZipArchiveEntry(home.getFileName() + "/" + name);
        // a zip has local times, and the builder's zone must not show
        entry.setTime(LocalDateTime.ofInstant(time, ZoneOffset.UTC).atZone(ZoneId.systemDefault()).toInstant()
                .toEpochMilli());
        entry.setUnixMode(UnixStat.FILE_FLAG | mode(name));
        entry.setMethod(name.matches(".*\\.([jrwe]ar|png)") ? ZipEntry.STORED : ZipEntry.DEFLATED);
        zip.putArchiveEntry(entry);
        zip.write(content);
        zip.closeArchiveEntry();
    }

    private static int mode(String name) {
        return switch (name) {
            case "bin/backstop" -> EXECUTABLE;
            case "setup/production/settings.sh" -> OWNER_ONLY;
            default -> READABLE;
        };
    }
}
