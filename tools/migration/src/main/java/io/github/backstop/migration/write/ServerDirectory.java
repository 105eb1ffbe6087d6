// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.description.file.DescriptionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * The output directory of one server. A run writes a draft, and moves its files into place only when it is complete.
 * It never replaces the description, and overwrites no other file.
 */
final class ServerDirectory implements AutoCloseable {
    /** What only some runs write. An earlier run's would not fit the others. */
    private static final Pattern OPTIONAL = Pattern.compile("apps|edited(-apps)?|payara(-group|-console)?\\.sh"
            + "|micro(\\.args|(-preboot)?\\.asadmin)");
    /** The description names the files in these, and the team adds its own. */
    private static final Set<String> OF_THE_TEAM = Set.of("drivers", "archives");

    private final Path directory;
    private final Path draft;

    ServerDirectory(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // No pattern finds every secret of the input, and edited files and archives keep theirs.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
        draft = Files.createTempDirectory(directory, ".draft");
    }

    Path draft() {
        return draft;
    }

    /** Refuses to go on if the directory has another description, which is the team's by now. */
    void draftDescription(String text) throws IOException {
        Path drafted = Files.writeString(draft.resolve(DescriptionFile.NAME), text);
        if (isInTheWay(draft.relativize(drafted))) {
            throw new IOException(directory.resolve(DescriptionFile.NAME) + " differs from what this run would write, "
                    + "and may hold your changes, so nothing there is replaced. Edit that file instead, move it away, "
                    + "or choose another output directory");
        }
    }

    /**
     * @param inputs the real paths of the files that the run has read
     * @return the new directory of the earlier files that were in the way, if any were
     */
    Optional<Path> publish(Set<Path> inputs) throws IOException {
        List<Path> written = filesIn(draft, draft);
        List<Path> inTheWay = obsolete();
        for (Path name : written) {
            if (isInTheWay(name)) {
                inTheWay.add(name);
            }
        }
        for (Path name : inTheWay) {
            Path file = directory.resolve(name);
            if (Files.exists(file) && inputs.contains(file.toRealPath())) {
                throw new IOException(file + " is also an input. Choose another output directory");
            }
        }
        Path aside = unusedName();
        for (Path name : inTheWay) {
            move(directory, name, aside);
            deleteEmptyParents(directory.resolve(name));
        }
        for (Path name : written) {
            if (!Files.exists(directory.resolve(name))) {
                move(draft, name, directory);
            }
        }
        keepEmptyDirectories();
        return inTheWay.isEmpty() ? Optional.empty() : Optional.of(aside);
    }

    /** Returns the files that an earlier run may have written, and this one does not. */
    private List<Path> obsolete() throws IOException {
        List<Path> obsolete = new ArrayList<>();
        try (Stream<Path> top = Files.list(directory)) {
            for (Path entry : top.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (OPTIONAL.matcher(name).matches()
                        || (Files.isDirectory(draft.resolve(name)) && !OF_THE_TEAM.contains(name))) {
                    obsolete.addAll(filesIn(entry, directory));
                }
            }
        }
        obsolete.removeIf(name -> Files.exists(draft.resolve(name)));
        return obsolete;
    }

    private static List<Path> filesIn(Path tree, Path root) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            return files.filter(Files::isRegularFile).map(root::relativize).sorted().toList();
        }
    }

    private static void deleteEmptyParents(Path file) throws IOException {
        for (Path parent = file.getParent(); Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)
                && PathUtils.isEmptyDirectory(parent); parent = parent.getParent()) {
            Files.delete(parent); // ends at the server's directory, which holds the draft
        }
    }

    private boolean isInTheWay(Path name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                && (!Files.isRegularFile(file) || Files.mismatch(file, draft.resolve(name)) >= 0);
    }

    private Path unusedName() {
        return IntStream.iterate(1, number -> number + 1).mapToObj(number -> directory.resolve("earlier-" + number))
                .filter(name -> !Files.exists(name, LinkOption.NOFOLLOW_LINKS)).findFirst().orElseThrow();
    }

    private static void move(Path from, Path name, Path to) throws IOException {
        Files.createDirectories(to.resolve(name).getParent());
        Files.move(from.resolve(name), to.resolve(name));
    }

    /** The report may ask the user to put a driver into one. */
    private void keepEmptyDirectories() throws IOException {
        try (Stream<Path> top = Files.list(draft)) {
            for (Path one : top.filter(Files::isDirectory).toList()) {
                Files.createDirectories(directory.resolve(one.getFileName()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        PathUtils.deleteDirectory(draft);
    }
}
