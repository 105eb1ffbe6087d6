// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;

/**
 * Prepares an H2 file for its first connection. After an unclean stop, H2 2.5 looks for the latest commit in a few
 * places only, and in a file that reuses its space it can stop several commits too early. So this scans the whole file.
 *
 * <p>H2's recovery mode scans too, but takes an unreadable page for an empty one. After a torn write it would erase
 * every table. That is why this calls the scan by itself, through members that are not public.
 */
final class H2Recovery {

    private static final String FILE_STORE = "org.h2.mvstore.FileStore";
    private static final String RANDOM_ACCESS_STORE = "org.h2.mvstore.RandomAccessStore";
    private static final String CHUNK = "org.h2.mvstore.Chunk";

    private H2Recovery() { }

    /** Does nothing to a file that is locked, unreadable or read-only, since the connection that follows says why. */
    static void run(String file) throws SQLException {
        try {
            Object store = open(file);
            if (store == null) {
                return;
            }
            try {
                Object fileStore = H2Loader.call(store, "getFileStore");
                if ((Boolean) H2Loader.call(fileStore, "isReadOnly") || wasClosedCleanly(fileStore)) {
                    return;
                }
                findLatestCommit(fileStore, file);
            } finally {
                H2Loader.call(store, "closeImmediately"); // it was opened at an older commit, so it must write none
            }
            forgetOverwrittenChunks(file);
        } catch (ReflectiveOperationException e) {
            throw new StoreException(file + " could not be recovered: ", e.getCause() == null ? e : e.getCause(), "");
        }
    }

    /** Returns null if the file is locked or unreadable. */
    private static Object open(String file) throws SQLException, ReflectiveOperationException {
        Class<?> type = H2Loader.type("org.h2.mvstore.MVStore$Builder");
        // Without "retry:", an interrupt would make the file look unreadable.
        Object builder = type.getMethod("fileName", String.class)
                .invoke(type.getConstructor().newInstance(), "retry:" + file);
        try {
            return H2Loader.call(builder, "autoCommitDisabled", "open");
        } catch (InvocationTargetException lockedOrUnreadable) {
            return null;
        }
    }

    private static boolean wasClosedCleanly(Object fileStore) throws ReflectiveOperationException {
        return header(fileStore).containsKey("clean") && !lacksNamedCommit(fileStore);
    }

    /** H2 silently goes back to an earlier commit. The header can show that there was a later one. */
    private static boolean lacksNamedCommit(Object fileStore) throws ReflectiveOperationException {
        long named = Long.parseLong(Objects.toString(header(fileStore).get("version"), "0"), 16);
        return named > (Long) H2Loader.call(fileStore, "lastChunkVersion");
    }

    private static Map<?, ?> header(Object fileStore) throws ReflectiveOperationException {
        return (Map<?, ?>) H2Loader.call(fileStore, "getStoreHeader");
    }

    /** Lets the header name the latest commit that is whole. */
    private static void findLatestCommit(Object fileStore, String file)
            throws SQLException, ReflectiveOperationException {
        // No other thread has this store, but H2 asserts that they are held.
        List<Lock> locks = List.of(lock(fileStore, "serializationLock"), lock(fileStore, "saveChunkLock"));
        locks.forEach(Lock::lock);
        try {
            boolean wholeFile = true;
            method(RANDOM_ACCESS_STORE, "readStoreHeader", boolean.class).invoke(fileStore, wholeFile);
            boolean incomplete = lacksNamedCommit(fileStore);
            header(fileStore).remove("clean");
            method(RANDOM_ACCESS_STORE, "writeStoreHeader").invoke(fileStore);
            if (incomplete) {
                JournalMessage.INCOMPLETE.log(file);
            }
        } finally {
            locks.forEach(Lock::unlock);
        }
    }

    /**
     * An interrupted write can overwrite an unused chunk that the latest commit still lists. H2 would keep that entry.
     * It would then reuse no space, and after a clean close it could open an older commit.
     */
    private static void forgetOverwrittenChunks(String file) throws SQLException, ReflectiveOperationException {
        Method isLive = method(CHUNK, "isLive");
        Method isAllocated = method(CHUNK, "isAllocated");
        Method drop = method(FILE_STORE, "dropOrphanedChunk", H2Loader.type(CHUNK));
        Object store = open(file);
        if (store == null) { // another server has just taken the file
            return;
        }
        try {
            Object fileStore = H2Loader.call(store, "getFileStore");
            Map<?, ?> chunks = (Map<?, ?>) method(FILE_STORE, "getChunks").invoke(fileStore);
            for (Object chunk : List.copyOf(chunks.values())) {
                if (!(Boolean) isLive.invoke(chunk) && !(Boolean) isAllocated.invoke(chunk)) {
                    drop.invoke(fileStore, chunk);
                }
            }
        } finally {
            H2Loader.call(store, "close");
        }
    }

    private static Lock lock(Object fileStore, String name) throws SQLException, ReflectiveOperationException {
        Field field = H2Loader.type(FILE_STORE).getDeclaredField(name);
        field.setAccessible(true);
        return (Lock) field.get(fileStore);
    }

    private static Method method(String type, String name, Class<?>... parameters)
            throws SQLException, ReflectiveOperationException {
        Method method = H2Loader.type(type).getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
