// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Where a packed application is.
 *
 * @param entry its path inside {@code file}, if that is a configuration archive; otherwise empty
 */
public record Archive(Path file, String entry) {

    /** Returns {@code orders.ear}, for example. */
    public String fileName() {
        return entry.isEmpty() ? file.getFileName().toString() : entry.substring(entry.lastIndexOf('/') + 1);
    }

    /** Returns whether it is a single EJB or web module. */
    public boolean isModule() {
        return fileName().matches("(?i).*\\.[jw]ar");
    }

    /** Returns the path of the module that it is itself; empty for an EAR. */
    public String module() {
        return isModule() ? fileName() : "";
    }

    public void copyTo(Path target) throws IOException {
        if (entry.isEmpty()) {
            Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            return;
        }
        try (FileSystem outer = FileSystems.newFileSystem(file)) {
            Files.copy(outer.getPath(entry), target, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
