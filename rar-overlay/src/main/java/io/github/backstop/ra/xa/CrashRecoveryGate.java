// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Holds Payara's recovery after a crash until the queue manager is reachable. Payara asks each pool once, forgets its
 * decisions if that fails, and rolls the branches back at the following start.
 *
 * <p>A marker file per queue manager, written before the first prepare and deleted when the adapter stops, tells a
 * crash from an orderly shutdown.
 */
public final class CrashRecoveryGate {
    private static final String RECOVERY = "com.sun.enterprise.resource.recovery.ConnectorsRecoveryResourceHandler";
    private static final String SUFFIX = ".active";
    /** A QMID has room for this much of the name. */
    private static final int NAME_LENGTH = 28;
    private static final int ATTEMPTS_PER_WARNING = 60;
    private static final CrashRecoveryGate SHARED = new CrashRecoveryGate(Optional
            .ofNullable(System.getProperty("com.sun.aas.instanceRoot")).map(root -> Path.of(root, "backstop")));

    /** Empty on other servers. */
    private final Optional<Path> directory;
    /** The markers of this run, by QMID. */
    private final Map<String, Path> own = new ConcurrentHashMap<>();

    CrashRecoveryGate(Optional<Path> directory) {
        this.directory = directory;
    }

    /** Returns the gate of this copy of the adapter. */
    public static CrashRecoveryGate shared() {
        return SHARED;
    }

    /** Call before a pool connects. Returns at once unless the caller is Payara's recovery after a crash. */
    public void pass(ConnectionSettings settings) {
        // nothing in the Connectors contract distinguishes recovery's connections from an application's
        if (directory.isPresent() && StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(RECOVERY)))) {
            awaitQueueManager(settings);
        }
    }

    void awaitQueueManager(ConnectionSettings settings) {
        for (int attempt = 0; !leftByCrash(settings).isEmpty(); attempt++) {
            try (XAConnection connection = new MqConnections(settings.withoutClientId()).xaConnection()) {
                mark(MqConnections.queueManagerId(connection));
                return;
            } catch (JMSException e) {
                if (attempt % ATTEMPTS_PER_WARNING == 0) {
                    XaMessage.RECOVERY_WAITS.log(settings, XaErrors.describe(e), leftByCrash(settings));
                }
            }
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private List<Path> leftByCrash(ConnectionSettings settings) {
        String name = settings.queueManager();
        boolean any = name.isBlank() || name.startsWith("*");
        try (Stream<Path> files = Files.list(directory.orElseThrow())) {
            return files.filter(file -> any ? file.toString().endsWith(SUFFIX) : file.equals(marker(name)))
                    .filter(file -> !own.containsValue(file)).toList();
        } catch (IOException noMarkers) {
            return List.of();
        }
    }

    /** Notes that this queue manager may hold prepared branches from now on. */
    void mark(String qmid) {
        if (directory.isPresent() && !own.containsKey(qmid)) {
            own.computeIfAbsent(qmid, this::createMarker);
        }
    }

    private Path createMarker(String qmid) {
        Path marker = marker(qmid.replaceFirst("_\\d{4}-.*", ""));
        try {
            DecisionFile.create(marker.getParent());
            if (marker.toFile().createNewFile()) {
                DecisionFile.sync(marker.getParent());
            }
        } catch (IOException e) {
            XaMessage.MARKER_FAILED.log(marker, e);
        }
        return marker;
    }

    private Path marker(String name) {
        String start = name.substring(0, Math.min(name.length(), NAME_LENGTH));
        return directory.orElseThrow().resolve(URLEncoder.encode(start, StandardCharsets.UTF_8) + SUFFIX);
    }

    void stop() {
        for (Path marker : own.values()) {
            try {
                Files.deleteIfExists(marker);
            } catch (IOException e) {
                XaMessage.MARKER_FAILED.log(marker, e);
            }
        }
        own.clear();
    }
}
