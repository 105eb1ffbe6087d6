// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Backstop's RAR, of any release and edition, alone or inside an EAR. */
final class AdapterArchive {
    private static final String DESCRIPTOR = "META-INF/ra.xml";
    private static final String ADAPTER = ">io.github.backstop.ra.BackstopResourceAdapter<";
    private static final int MAX_DESCRIPTOR_BYTES = 4 << 20;

    private AdapterArchive() { }

    /** Returns the client that the adapter needs; empty if the archive does not have the adapter. */
    static Optional<Client> needs(Path archive) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Optional<Client> client = entry.getName().equals(DESCRIPTOR) ? ofDescriptor(zip.getInputStream(entry))
                        : ofModule(zip, entry);
                if (client.isPresent()) {
                    return client;
                }
            }
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(archive + " cannot be read as an archive: " + e.getMessage(), e);
        }
    }

    private static Optional<Client> ofModule(ZipFile ear, ZipEntry module) throws IOException {
        if (module.getName().endsWith(".rar")) {
            try (ZipInputStream rar = new ZipInputStream(ear.getInputStream(module))) {
                for (ZipEntry entry = rar.getNextEntry(); entry != null; entry = rar.getNextEntry()) {
                    if (entry.getName().equals(DESCRIPTOR)) {
                        return ofDescriptor(rar);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Client> ofDescriptor(InputStream in) throws IOException {
        String text = new String(in.readNBytes(MAX_DESCRIPTOR_BYTES), StandardCharsets.UTF_8);
        return !text.contains(ADAPTER) ? Optional.empty()
                : Optional.of(text.contains(">jakarta.jms.MessageListener<") ? Client.JAKARTA : Client.JAVAX);
    }

    /** Copies an archive that has the adapter, with this client or with none. Other modules of an EAR are kept. */
    static void copy(Path source, Path target, Optional<ClientJar> jar) throws IOException {
        try (ZipFile zip = new ZipFile(source.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
            ZipEntry descriptor = zip.getEntry(DESCRIPTOR);
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (descriptor == null && ofModule(zip, entry).isPresent()) {
                    copyModule(zip, entry, jar, out);
                } else if (descriptor == null || !isClient(zip, entry)) {
                    keep(zip, entry, out);
                }
            }
            if (descriptor != null && jar.isPresent()) {
                add(jar.get().name(), LocalDateTime.now(ZoneId.systemDefault()), jar.get().file(), out);
            }
        }
    }

    private static boolean isClient(ZipFile rar, ZipEntry entry) throws IOException {
        return entry.getName().endsWith(".jar") && Client.in(rar.getInputStream(entry)).isPresent();
    }

    private static void copyModule(ZipFile ear, ZipEntry module, Optional<ClientJar> jar, ZipOutputStream out)
            throws IOException {
        Path directory = Files.createTempDirectory("backstop");
        Path before = directory.resolve("before.rar");
        Path after = directory.resolve("after.rar");
        try {
            Files.copy(ear.getInputStream(module), before);
            copy(before, after, jar);
            // Liberty keeps its copy of a module while the entry's time stays the same. A build must not vary, though.
            add(module.getName(), jar.isPresent() ? LocalDateTime.now(ZoneId.systemDefault()) : module.getTimeLocal(),
                    after, out);
        } finally {
            for (Path path : List.of(before, after, directory)) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static void keep(ZipFile zip, ZipEntry entry, ZipOutputStream out) throws IOException {
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTimeLocal(entry.getTimeLocal());
        copy.setMethod(entry.getMethod());
        copy.setSize(entry.getSize());
        copy.setCrc(entry.getCrc());
        out.putNextEntry(copy);
        try (InputStream in = zip.getInputStream(entry)) {
            in.transferTo(out);
        }
        out.closeEntry();
        if (copy.getCrc() != entry.getCrc()) {
            throw new IOException("its entry " + entry.getName() + " is damaged");
        }
    }

    private static void add(String name, LocalDateTime time, Path content, ZipOutputStream out) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(time);
        entry.setMethod(ZipEntry.STORED);
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(content), new CRC32())) {
            entry.setSize(in.transferTo(OutputStream.nullOutputStream()));
            entry.setCrc(in.getChecksum().getValue());
        }
        out.putNextEntry(entry);
        Files.copy(content, out);
        out.closeEntry();
    }
}
