// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.builder;

import io.github.backstop.common.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** A RAR's files by name, in memory. */
final class Archive {
    static final String DESCRIPTOR = "META-INF/ra.xml";
    /** The same input gives the same bytes: 1980-01-01, the first that an archive knows. */
    private static final long TIME = 315_532_800_000L;
    private static final int MIB = 1024 * 1024;

    private Archive() { }

    /** A build holds two archives, and copies of their parts. */
    static Map<String, byte[]> read(Path file) throws IOException {
        return read(file, (int) Math.min(Runtime.getRuntime().maxMemory() / 4 / MIB, 1024));
    }

    static Map<String, byte[]> read(Path file, int maxMebibytes) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " cannot be read: there is no file of that name");
        }
        // the directory at the end shows that the archive is complete; reading it as a stream checks the checksums
        try (ZipFile directory = new ZipFile(file.toFile());
                ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            int count = 0;
            int room = maxMebibytes * MIB;
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                count++;
                if (!entry.isDirectory()) {
                    // the sizes that an archive declares may be wrong
                    byte[] bytes = zip.readNBytes(room);
                    if (zip.read() >= 0) {
                        throw new IOException("it unpacks to more than " + maxMebibytes + " MiB, the limit for an "
                                + "archive (a quarter of the heap, at most 1 GiB)");
                    }
                    room -= bytes.length;
                    entries.put(entry.getName(), bytes);
                }
            }
            if (count != directory.size()) {
                throw new IOException(count + " of its " + directory.size() + " entries were found");
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(file + " cannot be read as an archive: " + e.getMessage(), e);
        }
        return entries;
    }

    /** Leaves an existing file as it is if writing fails. */
    static void replace(Map<String, byte[]> entries, Path target) throws IOException {
        Path partial = target.resolveSibling(target.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        try {
            DurableFiles.write(target, partial, out -> write(entries, out));
        } catch (IOException e) {
            throw new IOException(target + " cannot be written: " + e, e);
        }
    }

    static void write(Map<String, byte[]> entries, OutputStream out) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            for (Map.Entry<String, byte[]> file : entries.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(TIME);
                zip.putNextEntry(entry);
                zip.write(file.getValue());
                zip.closeEntry();
            }
        }
    }

    static boolean isJar(String name) {
        return name.endsWith(".jar");
    }
}
