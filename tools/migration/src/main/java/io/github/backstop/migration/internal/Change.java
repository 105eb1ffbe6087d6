// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.nio.file.Path;
import java.util.Set;

/**
 * Something that the user must do before an application runs on these servers.
 *
 * @param file where the cause is
 * @param text the cause, then the remedy
 */
public record Change(Set<TargetServer> servers, Path file, String text) {

    public Change(Path file, String text) {
        this(TargetServer.ALL, file, text);
    }
}
