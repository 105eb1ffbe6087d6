// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.cell.Archive;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.apache.tomcat.jakartaee.EESpecProfiles;
import org.apache.tomcat.jakartaee.Migration;

/** Copies a packed application with new descriptors, and converts it to Jakarta EE with Apache Tomcat's tool. */
final class ArchiveCopy {
    /** Held here because the log manager forgets the level of a logger that nobody refers to. */
    private static final Logger CONVERTER_LOG = Logger.getLogger(Migration.class.getPackageName());

    private ArchiveCopy() { }

    /** Writes the copy. The descriptors are given by module path, then by file name. */
    static void write(Archive archive, Map<String, Map<String, String>> modules, Path target) throws IOException {
        Map<String, String> descriptors = new TreeMap<>();
        modules.forEach((module, files) -> files.forEach((name, text) -> descriptors.put(
                (archive.isModule() ? "" : module + "/") + (module.matches("(?i).*\\.war") ? "WEB-INF/" : "META-INF/")
                        + name, text)));
        Path work = Files.createTempDirectory(target.getParent(), ".converting");
        try {
            Path copy = work.resolve("copy.ear");
            Path patched = work.resolve("patched.ear");
            archive.copyTo(copy);
            try (InputStream in = new BufferedInputStream(Files.newInputStream(copy));
                    OutputStream out = new BufferedOutputStream(Files.newOutputStream(patched))) {
                patch(in, out, descriptors);
            }
            Files.delete(copy);
            convert(patched, copy, archive);
            Files.move(copy, target, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            PathUtils.deleteDirectory(work);
        }
    }

    private static void convert(Path source, Path target, Archive archive) throws IOException {
        CONVERTER_LOG.setLevel(Level.WARNING);
        Migration converter = new Migration();
        converter.setEESpecProfile(EESpecProfiles.EE);
        converter.setSource(source.toFile());
        converter.setDestination(target.toFile());
        try {
            converter.execute();
        } catch (IOException | RuntimeException e) {
            throw new IOException(archive.fileName() + " cannot be converted to Jakarta EE: " + e.getMessage(), e);
        }
    }

    /** A path such as {@code a.jar/META-INF/b.xml} leads into a.jar, whether that is an archive or a directory. */
    private static void patch(InputStream in, OutputStream out, Map<String, String> files) throws IOException {
        Set<String> written = new HashSet<>();
        try (ZipArchiveInputStream source = new ZipArchiveInputStream(CloseShieldInputStream.wrap(in));
                ZipOutputStream target = new ZipOutputStream(CloseShieldOutputStream.wrap(out))) {
            target.setLevel(Deflater.BEST_SPEED); // the converter compresses it again
            for (ZipEntry entry = source.getNextEntry(); entry != null; entry = source.getNextEntry()) {
                String name = entry.getName() + (files.containsKey(entry.getName()) ? ".original" : "");
                if (!written.add(name)) {
                    continue; // Ant writes duplicate entries by default
                }
                ZipEntry copy = new ZipEntry(name);
                copy.setTime(entry.getTime());
                target.putNextEntry(copy);
                Map<String, String> inside = takeBelow(files, name + "/");
                if (inside.isEmpty()) {
                    source.transferTo(target);
                } else {
                    patch(source, target, inside);
                }
            }
            for (Map.Entry<String, String> file : files.entrySet()) {
                target.putNextEntry(new ZipEntry(file.getKey()));
                target.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static Map<String, String> takeBelow(Map<String, String> files, String prefix) {
        Map<String, String> below = new TreeMap<>();
        files.keySet().stream().filter(path -> path.startsWith(prefix)).toList()
                .forEach(path -> below.put(path.substring(prefix.length()), files.remove(path)));
        return below;
    }
}
