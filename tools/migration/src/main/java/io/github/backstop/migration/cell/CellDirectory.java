// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.UnreadableInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the directory of the cell: the one that has {@code nodes/<node>/servers/<server>/server.xml} below. */
final class CellDirectory {
    private static final int DEEPEST = 12;

    private CellDirectory() { }

    /** @param input what messages call the directory */
    static Path find(Path input, Path directory) throws UnreadableInputException {
        if (!Files.isDirectory(directory)) {
            throw new UnreadableInputException(input + ": there is no such directory or archive");
        }
        // a profile has copies of its cell in wstemp, config/temp and config/backup
        Path start = Stream.of("config/cells", "cells").map(directory::resolve).filter(Files::isDirectory).findFirst()
                .orElse(directory);
        List<Path> all = files(start.resolve("."), DEEPEST).filter(file -> file.endsWith("server.xml"))
                .map(CellDirectory::cellOf).filter(Objects::nonNull).distinct().sorted().toList();
        List<Path> saved = all.stream()
                .filter(cell -> cell.getParent() != null && cell.getParent().endsWith("config/cells")).toList();
        List<Path> cells = saved.isEmpty() ? all : saved;
        if (cells.isEmpty()) {
            throw new UnreadableInputException(input + ": not a WebSphere cell: expected "
                    + "config/cells/<cell>/nodes/<node>/servers/<server>/server.xml below it");
        }
        if (cells.size() > 1) {
            throw new UnreadableInputException(input + ": there are several cells, name one of them: " + cells);
        }
        return cells.get(0);
    }

    /** Null if the file is not where a cell has its server.xml. */
    private static Path cellOf(Path file) {
        Path server = file.toAbsolutePath().normalize().getParent();
        Path servers = server == null ? null : server.getParent();
        Path node = servers == null ? null : servers.getParent();
        Path nodes = node == null ? null : node.getParent();
        return nodes != null && servers.endsWith("servers") && nodes.endsWith("nodes") ? nodes.getParent() : null;
    }

    /** All files below, in the order of their paths. Links are not followed. */
    static Stream<Path> files(Path directory, int depth) throws UnreadableInputException {
        try (Stream<Path> files = Files.walk(directory, depth)) {
            return files.filter(Files::isRegularFile).sorted().toList().stream();
        } catch (IOException | UncheckedIOException e) {
            throw new UnreadableInputException(directory + ": cannot be read: " + e.getMessage());
        }
    }

    /** For messages. It outlives the archive that the file may be in. */
    static Path relative(Path base, Path file) {
        return Path.of(base.relativize(file).toString());
    }

    /** Those right below, in the order of their names; none if it is no directory. */
    static List<Path> entries(Path directory) throws UnreadableInputException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw new UnreadableInputException(directory + ": cannot be read: " + e.getMessage());
        }
    }
}
