// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import io.github.backstop.description.application.Origin;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces IBM's adapter by Backstop in a server's own files. It evaluates nothing, so the files serve every
 * environment that they served before.
 */
public interface ConfigEditor {

    /**
     * The files that have changed.
     *
     * @param files        by their paths within {@code root}
     * @param installation what the user must do besides copying them
     */
    record Edits(Path root, Map<Path, byte[]> files, String installation, List<Origin.Note> notes) {

        /** Takes files by their absolute paths, which may lie outside the server's directory. */
        static Edits of(Path directory, Map<Path, byte[]> files, String installation, List<Origin.Note> notes) {
            Path root = directory;
            for (Path file : files.keySet()) {
                while (!file.startsWith(root) && root.getParent() != null) {
                    root = root.getParent();
                }
            }
            Map<Path, byte[]> relative = new TreeMap<>();
            for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                relative.put(root.relativize(file.getKey()), file.getValue());
            }
            return new Edits(root, relative, installation, notes);
        }
    }

    /** Returns why the server could not recover Backstop's transactions with the edited files. */
    default List<Origin.Note> recoveryGaps() {
        return List.of();
    }

    Edits edit(EditPlan plan);
}
