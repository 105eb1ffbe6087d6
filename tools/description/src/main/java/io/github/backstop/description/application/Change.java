// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Something that the user must do before an application works on these servers.
 *
 * @param file        where the cause is
 * @param text        the cause, then the remedy
 * @param blocksStart false if it matters only when that code is called, which the archive does not tell
 */
public record Change(Set<TargetServer> servers, Path file, String text, boolean blocksStart) {

    public Change(Set<TargetServer> servers, Path file, String text) {
        this(servers, file, text, true);
    }

    public Change(Path file, String text) {
        this(TargetServer.ALL, file, text);
    }

    public Change whenCalled() {
        return new Change(servers, file, text, false);
    }

    /** Returns this change for those of its servers that are among the given ones. */
    public Change onlyOn(Set<TargetServer> others) {
        return new Change(servers.stream().filter(others::contains).collect(Collectors.toSet()), file, text,
                blocksStart);
    }
}
