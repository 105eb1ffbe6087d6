// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

/** The store under an index or a long list: a temporary file that only this user can read, or else the heap. */
public record IndexFile(MVStore store, Optional<Path> path) implements AutoCloseable {
    private static final int CACHE_MB = 8;
    private static final int WRITE_BUFFER_BYTES = 4 << 20;
    private static final int MIN_FILL_PERCENT = 30;

    static IndexFile in(Path directory) {
        try {
            Path file = Files.createTempFile(directory, "backstop-index", ".mv");
            try {
                MVStore store = new MVStore.Builder().fileName(file.toString()).cacheSize(CACHE_MB).compress()
                        .autoCommitDisabled().autoCommitBufferSize(0).open();
                store.setRetentionTime(0); // nothing is recovered after a crash, so space can be reused at once
                return new IndexFile(store, Optional.of(file));
            } finally {
                delete(file); // an open file lives on without its name, so a crash leaves nothing behind
            }
        } catch (IOException | MVStoreException e) {
            return inMemory(e.toString());
        }
    }

    static IndexFile inMemory(String why) {
        FailuresMessage.INDEX_IN_MEMORY.log(why);
        return inMemory();
    }

    public static IndexFile inMemory() {
        return new IndexFile(new MVStore.Builder().open(), Optional.empty());
    }

    /** Moves changes from the heap to the file once there are enough. No cursor may be in use. */
    public void spill() {
        if (path.isPresent() && store.getUnsavedMemory() > WRITE_BUFFER_BYTES) {
            store.compact(MIN_FILL_PERCENT, WRITE_BUFFER_BYTES / 4);
            store.commit();
        }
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
