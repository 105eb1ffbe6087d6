// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.util.List;

/** Whether an application runs on a server. It does if there are no changes. */
public record Verdict(String application, TargetServer server, List<Change> changes) {

    public boolean runs() {
        return changes.isEmpty();
    }
}
