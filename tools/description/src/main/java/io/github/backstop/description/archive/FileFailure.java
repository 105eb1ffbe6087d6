// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Map;
import java.util.Objects;

/** Says in words why a file could not be read or written. */
public final class FileFailure {
    /** The message of these is only the path. */
    private static final Map<Class<?>, String> REASONS = Map.of(
            AccessDeniedException.class, ": permission denied",
            NoSuchFileException.class, ": no such file or directory",
            FileAlreadyExistsException.class, ": a file is in the way",
            DirectoryNotEmptyException.class, ": a directory is in the way",
            NotDirectoryException.class, ": not a directory");

    private FileFailure() { }

    public static String text(Exception failure) {
        return Objects.toString(failure.getMessage(), failure.toString())
                + REASONS.getOrDefault(failure.getClass(), "");
    }
}
