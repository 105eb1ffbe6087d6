// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.client;

import io.github.backstop.common.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes all new files before it changes an old one, so that a full disk or a damaged archive changes nothing. */
final class Replacements implements AutoCloseable {
    private final Map<Path, Path> drafts = new LinkedHashMap<>();
    private final List<Path> obsolete = new ArrayList<>();

    /** Returns the file to write. It has the permissions of the one that it will replace. */
    Path draftOf(Path file) throws IOException {
        boolean exists = Files.exists(file);
        Path target = exists ? file.toRealPath() : file;
        Path draft = target.resolveSibling(target.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        drafts.put(target, draft);
        return exists ? Files.copy(target, draft, StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING) : draft;
    }

    void delete(Path file) {
        obsolete.add(file);
    }

    void apply() throws IOException {
        for (Path file : obsolete) {
            try {
                Files.delete(file);
            } catch (IOException e) { // Windows keeps the jars of a running JVM
                throw new IOException(file + " cannot be deleted; delete it yourself, and repeat the command", e);
            }
        }
        for (Map.Entry<Path, Path> draft : drafts.entrySet()) {
            DurableFiles.replace(draft.getKey(), draft.getValue());
        }
    }

    @Override
    public void close() throws IOException {
        for (Path draft : drafts.values()) {
            Files.deleteIfExists(draft);
        }
    }
}
