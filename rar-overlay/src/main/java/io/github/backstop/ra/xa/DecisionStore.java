// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The decisions that are still to be carried out. The files are read anew each time, because several copies of the
 * adapter can share a directory, and recovery may come through a copy other than the one that wrote the file.
 */
final class DecisionStore {
    /** What a scan found; {@code unreadable} maps each file or directory that could not be read to the cause. */
    record Contents(List<Decision> decisions, Map<Path, String> unreadable) { }

    // guarded by this
    private final List<Path> directories = new ArrayList<>();
    private final Map<BranchId, Decision> unsaved = new HashMap<>();

    DecisionStore(Path directory) {
        directories.add(directory);
    }

    /** New decisions go to this directory. The others are still read. */
    synchronized void prefer(Path directory) {
        directories.add(0, directory);
    }

    synchronized void withdraw(Path directory) {
        directories.remove(directory);
    }

    synchronized Path directory() {
        return directories.get(0);
    }

    /** Returns whether the decision is on disk. If not, it is kept in memory and each scan tries again. */
    synchronized boolean add(Decision decision) {
        List<String> failures = new ArrayList<>();
        for (Path directory : directories) {
            try {
                DecisionFile.write(directory, decision);
                if (!failures.isEmpty()) {
                    XaMessage.SAVED_ELSEWHERE.log(decision.branch(), directory, failures);
                }
                unsaved.remove(decision.branch());
                return true;
            } catch (IOException e) {
                failures.add(e.toString());
            }
        }
        if (unsaved.put(decision.branch(), decision) == null) {
            XaMessage.NOT_SAVED.log(decision.owner(), decision.outcome(), decision.branch(), failures);
        }
        return false;
    }

    synchronized boolean hasUnsaved() {
        return !unsaved.isEmpty();
    }

    /** Looks a branch up, and throws if it may have a decision that cannot be read. */
    synchronized Optional<Decision> find(BranchId branch) throws IOException {
        Map<Path, String> unreadable = new TreeMap<>();
        for (Path directory : existing(unreadable)) {
            try {
                return Optional.of(DecisionFile.read(directory.resolve(DecisionFile.name(branch))));
            } catch (NoSuchFileException absent) {
                // it may be in the next directory
            }
        }
        if (!unreadable.isEmpty() && !unsaved.containsKey(branch)) {
            throw new IOException(String.join("; ", unreadable.values()));
        }
        return Optional.ofNullable(unsaved.get(branch));
    }

    /** A file in an unreadable directory stays. Carrying it out once more does no harm. */
    synchronized void remove(BranchId branch) throws IOException {
        unsaved.remove(branch);
        for (Path directory : existing(new TreeMap<>())) {
            Files.deleteIfExists(directory.resolve(DecisionFile.name(branch)));
        }
    }

    synchronized Contents scan() {
        saveAgain();
        Map<BranchId, Decision> decisions = new HashMap<>(unsaved);
        Map<Path, String> unreadable = new TreeMap<>();
        for (Path file : files(unreadable)) {
            try {
                Decision decision = DecisionFile.read(file);
                decisions.put(decision.branch(), decision);
            } catch (NoSuchFileException completed) {
                // by another copy of the adapter
            } catch (IOException e) {
                unreadable.put(file, e.toString());
            }
        }
        return new Contents(decisions.values().stream().sorted(Comparator.comparing(Decision::since)).toList(),
                unreadable);
    }

    private void saveAgain() {
        List.copyOf(unsaved.values()).forEach(this::add);
    }

    private List<Path> files(Map<Path, String> unreadable) {
        List<Path> files = new ArrayList<>();
        for (Path directory : existing(unreadable)) {
            try (Stream<Path> entries = Files.list(directory)) {
                entries.filter(file -> file.toString().endsWith(DecisionFile.SUFFIX)).forEach(files::add);
            } catch (IOException | UncheckedIOException e) {
                unreadable.put(directory, e.toString());
            }
        }
        return files;
    }

    private List<Path> existing(Map<Path, String> unreadable) {
        List<Path> existing = new ArrayList<>();
        for (Path directory : directories.stream().distinct().toList()) {
            try {
                if (DecisionFile.isDirectory(directory)) {
                    existing.add(directory);
                }
            } catch (IOException e) {
                unreadable.put(directory, e.toString());
            }
        }
        return existing;
    }
}
