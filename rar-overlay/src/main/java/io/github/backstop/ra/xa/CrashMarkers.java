// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.platform.recovery.CrashMarker;
import io.github.backstop.platform.recovery.NodeIdGuard;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The {@link CrashMarker} of each queue manager. Its lines are the names by which the queue manager was reached, such
 * as its group's. Earlier versions wrote empty files.
 */
final class CrashMarkers {
    private static final String SUFFIX = CrashMarker.OF_QUEUE_MANAGER;
    /** A QMID has room for this much of the name. */
    private static final int NAME_LENGTH = 28;

    private final Path directory;
    private final Properties jvm;
    private final Map<Path, List<String>> left = new ConcurrentHashMap<>();
    private final Map<Path, CrashMarker> markers = new ConcurrentHashMap<>();
    private final Set<Path> unwritable = ConcurrentHashMap.newKeySet();

    CrashMarkers(Path directory, Properties jvm) {
        this.jvm = jvm;
        this.directory = directory;
        try (Stream<Path> files = DecisionFile.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            files.filter(file -> file.toString().endsWith(SUFFIX))
                    .filter(file -> !CrashMarker.isOfThisRun(file, jvm))
                    .forEach(file -> left.put(file, CrashMarker.lines(file)));
        } catch (IOException e) {
            XaMessage.MARKER_FAILED.log(directory, e);
        }
    }

    /** Returns the markers of the run that crashed. */
    Set<Path> left() {
        return left.keySet();
    }

    boolean wasReachedBy(Path marker, String name) {
        return left.getOrDefault(marker, List.of()).contains(encode(name));
    }

    Path of(String qmid) {
        return named(Routes.nameIn(qmid));
    }

    Path named(String queueManager) {
        return directory.resolve(encode(queueManager.substring(0, Math.min(queueManager.length(), NAME_LENGTH)))
                + SUFFIX);
    }

    /** The reverse of {@link #named}. Only these two characters of a queue manager's name are encoded. */
    static String queueManager(Path marker) {
        String name = marker.getFileName().toString();
        return name.substring(0, name.length() - SUFFIX.length()).replace("%2F", "/").replace("%25", "%");
    }

    CrashMarker at(Path file) {
        return markers.computeIfAbsent(file, absent -> new CrashMarker(file, left.containsKey(file), jvm));
    }

    /** What the branches of one connection do to their queue manager's marker. */
    final class Marking {
        private final CrashMarker marker;
        private final String line;

        Marking(String qmid, String reachedBy) {
            marker = at(of(qmid));
            line = encode(reachedBy);
        }

        /** Returns when the marker is on disk. */
        void preparing(BranchId branch) {
            NodeIdGuard.ofServer().ifPresent(guard -> guard.save(branch));
            marker.keepFor(branch);
            try {
                if (!marker.awaitsRecovery()) {
                    marker.write(CrashMarker.STANDS_ALONE);
                }
                marker.write(line);
            } catch (IOException e) {
                if (unwritable.add(marker.file())) {
                    XaMessage.MARKER_FAILED.log(marker.file(), e);
                }
            }
        }

        void settled(BranchId branch) {
            marker.settled(branch);
        }
    }

    void deleteUnlessNeeded() {
        for (CrashMarker marker : markers.values()) {
            try {
                marker.deleteUnlessNeeded();
            } catch (IOException e) {
                XaMessage.MARKER_FAILED.log(marker.file(), e);
            }
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
