// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.backstop.platform.recovery.CrashMarker;
import io.github.backstop.platform.recovery.NodeIdGuard;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The {@link CrashMarker} of one database on Payara. It is in the instance's own directory, because instances can share
 * that of the decisions. Nobody tells a data source that the server stops, so it watches for the end of the JVM.
 */
final class DatabaseMarker {
    private static final int READABLE_LENGTH = 80;
    private static final Map<Path, DatabaseMarker> BY_FILE = new ConcurrentHashMap<>();

    private final String database;
    private final String line;
    private final CrashMarker marker;
    private volatile boolean stopping;
    private volatile boolean warned;

    private DatabaseMarker(String database, Path file, Properties system) {
        this.database = database;
        line = URLEncoder.encode(database, UTF_8);
        if (hasMarkerOfEarlierRelease(file.getParent())) {
            // with a file of its own, this database can be given up alone; the file stands for the crashed JVM
            write(new CrashMarker(file, false, new Properties()));
        }
        marker = new CrashMarker(file, Files.exists(file), system);
    }

    /** Empty on other servers, which repeat their recovery. */
    static Optional<DatabaseMarker> of(String database, Properties system) {
        return Optional.ofNullable(system.getProperty("com.sun.aas.instanceRoot"))
                .map(root -> BY_FILE.computeIfAbsent(Path.of(root, "backstop", fileName(database)),
                        file -> new DatabaseMarker(database, file, system).stoppingWithJvm()));
    }

    /** Every later version must compute the same. Names can be long, or differ only in case or punctuation. */
    private static String fileName(String database) {
        String readable = database.replaceAll("\\W+", "_");
        return readable.substring(0, Math.min(readable.length(), READABLE_LENGTH)) + "-"
                + UUID.nameUUIDFromBytes(database.getBytes(UTF_8)).toString().substring(0, 8) + CrashMarker.OF_DATABASE;
    }

    private static boolean hasMarkerOfEarlierRelease(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of)
                .anyMatch(file -> file.getName().endsWith(CrashMarker.OF_QUEUE_MANAGER)
                        && !CrashMarker.lines(file.toPath()).contains(CrashMarker.STANDS_ALONE));
    }

    private DatabaseMarker stoppingWithJvm() {
        Thread hook = new Thread(null, this::stop, "Backstop database marker", 0, false);
        hook.setContextClassLoader(DatabaseMarker.class.getClassLoader());
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            stopping = true;
        }
        return this;
    }

    CrashMarker state() {
        return marker;
    }

    /** Returns when the marker is on disk. */
    void preparing(BranchId branch) {
        NodeIdGuard.ofServer().ifPresent(guard -> guard.save(branch));
        marker.keepFor(branch);
        write(marker);
    }

    private void write(CrashMarker target) {
        try {
            target.write(line);
        } catch (IOException e) {
            failed(target, e);
        }
    }

    void settled(BranchId branch) {
        marker.settled(branch);
        // the server's own shutdown hook runs beside ours, and lets transactions finish
        if (stopping) {
            stop();
        }
    }

    void stop() {
        stopping = true;
        try {
            marker.deleteUnlessNeeded();
        } catch (IOException e) {
            failed(marker, e);
        }
    }

    private void failed(CrashMarker target, IOException cause) {
        if (!warned) {
            warned = true;
            LogMessage.MARKER_FAILED.log(database, target.file(), cause);
        }
    }
}
