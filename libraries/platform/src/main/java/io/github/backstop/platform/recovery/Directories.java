// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes the entries of a directory survive a loss of power. */
public final class Directories {
    private Directories() { }

    public static void create(Path directory) throws IOException {
        if (!Files.isDirectory(directory) && directory.getParent() != null) {
            create(directory.getParent());
            Files.createDirectories(directory);
            sync(directory.getParent());
        }
    }

    public static void sync(Path directory) {
        boolean interrupted = Thread.interrupted();
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException unsupported) {
            // Windows cannot open a directory
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
