// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.json.JSONException;

/** The directory of a server that has the record, the lock, and a copy of each archive that a way back needs. */
final class RecordDirectory {
    static final String NAME = "backstop-install";

    private final Path directory;
    private final Path file;
    private final Path copies;

    RecordDirectory(Path server) {
        directory = server.toAbsolutePath().resolve(NAME);
        file = directory.resolve("record.json");
        copies = directory.resolve("files");
    }

    /** The system releases the lock if the process is killed. */
    Closeable lock() throws IOException, RefusedException {
        PrivateFiles.directory(directory.getParent());
        FileChannel channel = FileChannel.open(PrivateFiles.directory(directory).resolve("lock"),
                StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!tryLock(channel)) {
            channel.close();
            throw new RefusedException("Another backstop install is changing this server. Wait for its end.");
        }
        return channel;
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    InstallRecord read() throws IOException, RefusedException {
        if (!Files.exists(file)) {
            return InstallRecord.none();
        }
        try {
            return new RecordJson(directory).read(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        } catch (JSONException unreadable) {
            throw new RefusedException(file + " cannot be read: " + unreadable.getMessage() + ". Restore it, or move "
                    + NAME + " away. install then adopts the server as it is.");
        }
    }

    void write(InstallRecord record) throws IOException {
        PrivateFiles.write(file, new RecordJson(directory).write(record));
    }

    /** Returns the objects with copies of their files, which no later step replaces. */
    List<ServerObject> keep(List<ServerObject> objects, Checksums checksums) throws IOException {
        List<ServerObject> kept = new ArrayList<>();
        for (ServerObject object : objects) {
            List<Path> files = new ArrayList<>();
            for (Path original : object.files()) {
                Path copy = copies.resolve(checksums.of(original)).resolve(original.getFileName());
                if (!Files.exists(copy)) {
                    PrivateFiles.copy(original, copy);
                }
                files.add(copy);
            }
            kept.add(object.withFiles(files));
        }
        return kept;
    }

    void deleteCopiesUnknownTo(InstallRecord record) throws IOException {
        if (!Files.isDirectory(copies)) {
            return;
        }
        Set<Path> needed = record.releases().flatMap(release -> release.objects().stream())
                .flatMap(object -> object.files().stream()).map(Path::getParent).collect(Collectors.toSet());
        try (Stream<Path> all = Files.list(copies)) {
            for (Path unknown : all.filter(one -> !needed.contains(one)).toList()) {
                PathUtils.deleteDirectory(unknown);
            }
        }
    }
}
