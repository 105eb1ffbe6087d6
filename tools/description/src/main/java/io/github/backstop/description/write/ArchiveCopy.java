// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.JakartaProfile;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.archive.Archive;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import org.apache.tomcat.jakartaee.Migration;

/** Copies a packed application with new descriptors. For Jakarta EE, Apache Tomcat's tool then converts it. */
public final class ArchiveCopy {
    /** Held here because the log manager forgets the level of a logger that nobody refers to. */
    private static final Logger CONVERTER_LOG = Logger.getLogger(Migration.class.getPackageName());

    private ArchiveCopy() { }

    /**
     * Writes the copy. The descriptors are given by module path, then by file name.
     *
     * @param unconverted names of entries that the converter must not read into memory
     */
    public static void write(Archive archive, Map<String, Map<String, String>> modules,
                             List<ArchiveContents.Repair> repairs, Set<String> unconverted, Namespace namespace,
                             Path target) throws IOException {
        Map<String, Optional<byte[]>> descriptors = new TreeMap<>();
        repairs.forEach(repair -> descriptors.put(repair.path(), repair.bytes()));
        modules.forEach((module, files) -> files.forEach((name, text) -> descriptors.put(
                (archive.isModule() ? "" : module + "/") + (module.matches("(?i).*\\.war") ? "WEB-INF/" : "META-INF/")
                        + name, Optional.of(text.getBytes(StandardCharsets.UTF_8)))));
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
            if (namespace == Namespace.JAKARTA) {
                convert(patched, copy, archive, unconverted);
            }
            Files.move(namespace == Namespace.JAKARTA ? copy : patched, target, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            PathUtils.deleteDirectory(work);
        }
    }

    private static void convert(Path source, Path target, Archive archive, Set<String> unconverted) throws IOException {
        CONVERTER_LOG.setLevel(Level.WARNING);
        Migration converter = new Migration();
        converter.setEESpecProfile(new JakartaProfile());
        converter.setMatchExcludesAgainstPathName(true);
        unconverted.forEach(converter::addExclude);
        converter.setSource(source.toFile());
        converter.setDestination(target.toFile());
        try {
            converter.execute();
        } catch (IOException | RuntimeException e) {
            throw new IOException(archive.fileName() + " cannot be converted to Jakarta EE: " + e.getMessage(), e);
        }
    }

    /**
     * A path such as {@code a.jar/META-INF/b.xml} leads into a.jar, whether that is an archive or a directory. An entry
     * without bytes is removed. So is the signature of each archive that changes.
     */
    private static void patch(InputStream in, OutputStream out, Map<String, Optional<byte[]>> files)
            throws IOException {
        Set<String> written = new HashSet<>();
        boolean changes = !files.isEmpty();
        try (ZipArchiveInputStream source = new ZipArchiveInputStream(CloseShieldInputStream.wrap(in));
                ZipOutputStream target = new ZipOutputStream(CloseShieldOutputStream.wrap(out))) {
            target.setLevel(Deflater.BEST_SPEED);
            for (ZipEntry entry = source.getNextEntry(); entry != null; entry = source.getNextEntry()) {
                String name = entry.getName();
                Map<String, Optional<byte[]>> inside = takeBelow(files, name + "/");
                // Ant writes duplicate entries by default
                if (!written.add(name) || (changes && name.matches("(?i)META-INF/[^/]+\\.(SF|RSA|DSA|EC)"))) {
                    continue;
                }
                if (files.containsKey(name)) {
                    Optional<byte[]> bytes = files.remove(name);
                    add(target, name, bytes);
                    name += ".original";
                    if (bytes.isEmpty() || name.endsWith(".class.original") || !written.add(name)) {
                        continue;
                    }
                }
                ZipEntry copy = new ZipEntry(name);
                copy.setTime(entry.getTime());
                target.putNextEntry(copy);
                if (inside.isEmpty()) {
                    source.transferTo(target);
                } else {
                    patch(source, target, inside);
                }
            }
            for (Map.Entry<String, Optional<byte[]>> file : files.entrySet()) {
                add(target, file.getKey(), file.getValue());
            }
        }
    }

    private static void add(ZipOutputStream target, String name, Optional<byte[]> bytes) throws IOException {
        if (bytes.isPresent()) {
            target.putNextEntry(new ZipEntry(name));
            target.write(bytes.get());
        }
    }

    private static Map<String, Optional<byte[]>> takeBelow(Map<String, Optional<byte[]>> files, String prefix) {
        Map<String, Optional<byte[]>> below = new TreeMap<>();
        files.keySet().stream().filter(path -> path.startsWith(prefix)).toList()
                .forEach(path -> below.put(path.substring(prefix.length()), files.remove(path)));
        return below;
    }
}
