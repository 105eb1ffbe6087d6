// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Exception messages can hold application data, so only the server's user may read the journal's files. */
public final class PrivateDirectory {

    private PrivateDirectory() { }

    /** Leaves an existing directory as it is. */
    public static void create(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(directory,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(directory);
        }
    }
}
