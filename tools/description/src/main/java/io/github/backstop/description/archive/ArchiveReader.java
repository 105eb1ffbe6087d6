// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.ApiUsage;
import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.ClassFile;
import io.github.backstop.description.application.FileText;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.UnreadFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/** Streams through a packed application, collects its modules and enforces the size limits. Extracts nothing. */
public final class ArchiveReader {
    private static final Pattern NESTED = Pattern.compile("(?i).*\\.([jwe]ar|zip)");
    /** What a server cannot use unconverted. The converter holds a file in memory, so these have a limit. */
    private static final Pattern ESSENTIAL = Pattern.compile("(?s).*\\.class|(.*/)?(META|WEB)-INF/(MANIFEST\\.MF"
            + "|(application(-client)?|ejb-jar|web(-fragment|services)?|ra|beans|persistence|orm|validation"
            + "|faces-config|(glassfish|payara|sun|jboss|ibm)-[\\w-]+)\\.xml)");
    private static final Pattern BEAN_CLASS = Pattern.compile("<ejb-class>\\s*+([\\w.]++)");
    private static final Pattern ESCAPING = Pattern.compile("^[/\\\\]|^\\w:|(^|[/\\\\])\\.\\.([/\\\\]|$)|\\x00");

    /** The modules and libraries by their paths. A single module has its file name as its path. */
    public record Packed(Map<String, ModuleFiles> modules, ArchiveContents contents) { }

    private final Path shown;
    private final ArchiveContents contents;
    private final Map<String, ModuleFiles> modules = new TreeMap<>();
    private final byte[] buffer = new byte[65_536];
    /** The modules whose own code is in a framework's package, as that of the servers' samples is. */
    private final Set<String> likeFrameworks;
    /** The nested archives that the copy will not have, so that nothing in them counts. */
    private final Set<String> removed;
    private long unpacked;
    private int entries;

    private ArchiveReader(Path shown, Set<String> names, Set<String> likeFrameworks, Set<String> removed) {
        this.shown = shown;
        this.likeFrameworks = likeFrameworks;
        this.removed = removed;
        contents = new ArchiveContents(names);
    }

    /**
     * Reads an application.
     *
     * @param module the path that an archive gets which is a module itself; empty for an EAR
     * @param names  those of the server, to look for among the archive's strings
     */
    public static Packed read(Path shown, Path file, String module, Set<String> names, Origin.Type origin)
            throws UnreadableInputException {
        Set<String> likeFrameworks = new HashSet<>();
        Packed packed = new ArchiveReader(shown, names, likeFrameworks, Set.of()).read(file, module, origin);
        Set<String> removed = packed.contents().removedClients();
        // only its whole contents tell such a module or client from a library
        return likeFrameworks.isEmpty() && removed.isEmpty() ? packed
                : new ArchiveReader(shown, names, likeFrameworks, removed).read(file, module, origin);
    }

    private Packed read(Path file, String module, Origin.Type origin) throws UnreadableInputException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            Limits.checkSize(shown, Files.size(file), Limits.ARCHIVE_BYTES);
            scan(shown, "", in, module, module.isEmpty() ? 0 : 1);
            contents.repair(origin);
        } catch (IOException | InvalidPathException e) {
            throw new UnreadableInputException(shown + ": cannot be read as an archive: " + e.getMessage());
        }
        if (entries == 0) {
            throw new UnreadableInputException(shown + ": cannot be read as an archive: it has no entries");
        }
        return new Packed(modules, contents);
    }

    /** Depth 0 is the EAR, 1 a module, and more a library inside a module. */
    private void scan(Path archive, String prefix, InputStream in, String module, int depth)
            throws IOException, UnreadableInputException {
        Limits.checkCount(shown, depth, Limits.ARCHIVE_DEPTH, "nested archives");
        if (depth == 1) {
            files(module, archive);
        }
        try (ZipArchiveInputStream zip = new ZipArchiveInputStream(CloseShieldInputStream.wrap(in))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                Limits.checkCount(shown, ++entries, Limits.ARCHIVE_ENTRIES, "entries");
                count(0, entry.getSize());
                if (depth == 0 && ESCAPING.matcher(name).find()) {
                    throw new UnreadableInputException(shown + ": entry " + name + " points outside the archive");
                }
                if (NESTED.matcher(name).matches()) {
                    scan(archive.resolve(name), prefix + name + "/", zip, depth == 0 ? name : module, depth + 1);
                    skipRest(zip);
                } else if (file(archive, prefix, name, zip, module, depth) + skipRest(zip) > Limits.FILE_BYTES) {
                    contents.addLargeDataFile(archive.resolve(name), name);
                }
            }
        }
    }

    private long skipRest(InputStream in) throws IOException, UnreadableInputException {
        long before = unpacked;
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            count(read, 0);
        }
        return unpacked - before;
    }

    /** Returns the number of bytes that it has read. */
    private int file(Path archive, String prefix, String name, InputStream in, String module, int depth)
            throws IOException, UnreadableInputException {
        contents.entry(archive, prefix, name);
        if (removed.contains(prefix)) {
            return 0;
        }
        Matcher descriptor = Descriptor.PATH.matcher(name);
        boolean isDescriptor = descriptor.matches() && depth == (descriptor.group(1) == null ? 1 : 0);
        boolean isClass = depth > 0 && name.endsWith(".class");
        boolean scanned = ArchiveContents.isRead(name)
                && (!ApiUsage.isFramework(name) || (depth == 1 && likeFrameworks.contains(module)));
        boolean unread = !isDescriptor && UnreadFiles.isSearched(name);
        boolean required = isDescriptor || ESSENTIAL.matcher(name).matches();
        if (!required && !scanned && !unread) {
            return 0;
        }
        Path file = archive.resolve(name);
        // a data file may be of any size, and is only searched
        byte[] bytes = required ? Limits.read(file, in) : in.readNBytes(Limits.FILE_BYTES);
        count(bytes.length, 0);
        if (scanned) {
            contents.add(file, prefix, name, bytes);
        }
        if (unread) {
            contents.unread().add(file, name, bytes);
        } else if (isDescriptor) {
            BEAN_CLASS.matcher(FileText.of(name, bytes)).results()
                    .forEach(found -> beanClass(module, found.group(1).replace('.', '/')));
            files(depth == 0 ? descriptor.group(1) : module, archive).descriptors
                    .put(descriptor.group(2), new Descriptor(file, bytes));
        } else if (isClass && (depth == 1 || scanned)) {
            ModuleFiles files = files(module, archive);
            Optional<ClassFile.Declarations> declared = ClassFile.read(file, bytes)
                    .filter(type -> scanned || !type.beanType().isEmpty());
            declared.ifPresent(type -> {
                if (!scanned) {
                    beanClass(module, name);
                }
                files.classes.add(type);
                contents.add(prefix, type);
            });
            if (scanned || declared.isPresent()) {
                contents.addClass(file, prefix, name, bytes);
            }
        } else if (name.endsWith(".class")) {
            contents.skippedBeans().addUnread(module, file, bytes);
        }
        return bytes.length;
    }

    private void beanClass(String module, String entry) {
        if (ApiUsage.isFramework(entry) && !module.startsWith("lib/")) {
            likeFrameworks.add(module);
        }
    }

    private ModuleFiles files(String module, Path archive) {
        return modules.computeIfAbsent(module, path -> new ModuleFiles(archive));
    }

    private void count(int read, long announced) throws UnreadableInputException {
        unpacked += read;
        if (announced > Limits.ARCHIVE_BYTES - unpacked) {
            throw new UnreadableInputException(shown + ": unpacks to more than the limit of "
                    + Limits.ARCHIVE_BYTES / Limits.MIB + " MiB");
        }
    }
}
