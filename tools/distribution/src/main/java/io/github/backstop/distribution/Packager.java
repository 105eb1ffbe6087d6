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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.cyclonedx.exception.GeneratorException;

/**
 * Zips the assembled directory: as a main zip and its extras, and as one zip without IBM's client. Each has an
 * inventory of what is in it.
 */
public record Packager(Path home, String version, Instant time) {
    /** What few users need: the javax edition, the EAR that contains the adapter, and Bouncy Castle. */
    private static final Pattern EXTRAS = Pattern.compile(
            "(deploy|lib|setup)/javax/.*|deploy/backstop\\.ear|lib/bc(prov|pkix|util)-.*");
    private static final int EXECUTABLE = 0755;
    private static final int READABLE = 0644;
    private static final int OWNER_ONLY = 0600;

    /** @param args the assembled directory, which is changed; the version; the time of all entries; the three zips */
    public static void main(String[] args) throws IOException, GeneratorException {
        Packager packager = new Packager(Path.of(args[0]), args[1], Instant.parse(args[2]));
        ManualLinks.unlinkMissing(packager.home());
        packager.zipInTwo(Path.of(args[3]), Path.of(args[4]));
        new Distribution(packager.home()).removeClients();
        SortedMap<String, Path> files = files(packager.home());
        packager.zip(Path.of(args[5]), packager.inventory("backstop-no-client", "", files), files);
    }

    static SortedMap<String, Path> files(Path directory) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            all.filter(Files::isRegularFile).forEach(file ->
                    files.put(directory.relativize(file).toString().replace(File.separatorChar, '/'), file));
        }
        return files;
    }

    private void zipInTwo(Path mainZip, Path extrasZip) throws IOException, GeneratorException {
        SortedMap<String, Path> main = new TreeMap<>();
        SortedMap<String, Path> extras = new TreeMap<>();
        files(home).forEach((name, file) -> (EXTRAS.matcher(name).matches() ? extras : main).put(name, file));
        Map<String, byte[]> ofMain = inventory("backstop", "", main);
        Map<String, byte[]> ofExtras = inventory("backstop-extras", "-extras", extras);
        // or unzip would ask whether to replace the licences that both need
        ofExtras.keySet().removeAll(ofMain.keySet());
        zip(mainZip, ofMain, main);
        zip(extrasZip, ofExtras, extras);
    }

    /** Returns the files that describe the given ones. The suffix goes into the names of the two lists. */
    private Map<String, byte[]> inventory(String product, String suffix, Map<String, Path> files)
            throws IOException, GeneratorException {
        List<Part> parts = Inventory.of(files, Terms.read(), version);
        String sbom = "sbom" + suffix + ".cdx.json";
        Map<String, byte[]> inventory = Licences.files(parts, "THIRD-PARTY" + suffix + ".md", sbom);
        inventory.put(sbom, Sbom.json(product, version, time, parts).getBytes(StandardCharsets.UTF_8));
        return inventory;
    }

    private void zip(Path target, Map<String, byte[]> inventory, Map<String, Path> files) throws IOException {
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(target)) {
            for (Map.Entry<String, byte[]> file : inventory.entrySet()) {
                add(zip, file.getKey(), file.getValue());
            }
            for (Map.Entry<String, Path> file : files.entrySet()) {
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
            case "setup/production/settings.sh", "setup/example/secrets.env" -> OWNER_ONLY;
            default -> READABLE;
        };
    }
}
