// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.List;

/** Groups, largest first. */
public record FailureGroups(List<FailureGroup> groups, Freshness freshness) {
    public long total() {
        return groups.stream().mapToLong(FailureGroup::count).sum();
    }
}
