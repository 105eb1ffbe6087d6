// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/** The store under an index: a temporary file that only this user can read, or the heap if no file can be had. */
record IndexFile(MVStore store, Optional<Path> path) implements AutoCloseable {
    private static final int CACHE_MB = 8;
    private static final int WRITE_BUFFER_KB = 256;

    static IndexFile in(Path directory) {
        try {
            Path file = Files.createTempFile(directory, "backstop-index", ".mv");
            try {
                return new IndexFile(new MVStore.Builder().fileName(file.toString()).cacheSize(CACHE_MB).compress()
                        .autoCommitBufferSize(WRITE_BUFFER_KB).open(), Optional.of(file));
            } finally {
                delete(file); // an open file lives on without its name, so a crash leaves nothing behind
            }
        } catch (IOException | MVStoreException e) {
            return inMemory(e.toString());
        }
    }

    static IndexFile inMemory(String why) {
        FailuresMessage.INDEX_IN_MEMORY.log(why);
        return new IndexFile(new MVStore.Builder().open(), Optional.empty());
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException inUse) {
            // Windows may refuse until the file is closed
        }
    }

    @Override
    public void close() {
        store.closeImmediately();
        path.ifPresent(IndexFile::delete);
    }
}
