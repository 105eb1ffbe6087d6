// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** Tells when a file realm should read its key file again. Payara does so only for asadmin, which Micro lacks. */
final class KeyFiles {

    /** A file that is being written lacks users who still exist. */
    static final Duration SETTLE = Duration.ofSeconds(2);

    private record Version(Instant modified, long size, Object inode) { }

    /** Guarded by this. */
    private final Map<Path, Version> seen = new HashMap<>();
    private final InstantSource clock;

    KeyFiles(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns true once for each version of the file. */
    synchronized boolean hasChanged(Path file) {
        BasicFileAttributes attributes;
        try {
            attributes = Files.readAttributes(file, BasicFileAttributes.class);
        } catch (IOException missing) {
            return false; // the realm would create an empty file, and forget every user
        }
        Version version = new Version(attributes.lastModifiedTime().toInstant(), attributes.size(),
                attributes.fileKey());
        return Duration.between(version.modified(), clock.instant()).abs().compareTo(SETTLE) >= 0
                && Files.isReadable(file) && !version.equals(seen.put(file, version));
    }
}
