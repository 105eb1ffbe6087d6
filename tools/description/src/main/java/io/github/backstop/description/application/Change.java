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
 * @param ofServer    whether the remedy is a setting of the server, which that may already have
 */
public record Change(Set<TargetServer> servers, Path file, String text, boolean blocksStart, boolean ofServer) {

    public Change(Set<TargetServer> servers, Path file, String text) {
        this(servers, file, text, true, false);
    }

    public Change(Path file, String text) {
        this(TargetServer.ALL, file, text);
    }

    public Change whenCalled() {
        return new Change(servers, file, text, false, false);
    }

    public Change onServer() {
        return new Change(servers, file, text, blocksStart, true);
    }

    /** Returns a mere warning if the server may already have what is needed. */
    public Change unlessOnServer() {
        return new Change(servers, file, text, blocksStart && !ofServer, ofServer);
    }

    /** Returns this change for those of its servers that are among the given ones. */
    public Change onlyOn(Set<TargetServer> others) {
        return new Change(servers.stream().filter(others::contains).collect(Collectors.toSet()), file, text,
                blocksStart, ofServer);
    }
}
