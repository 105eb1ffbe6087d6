// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.List;

/** What was found about an application on a server, and what was not looked at. */
public record Verdict(String application, TargetServer server, List<Change> changes, List<String> notChecked) {

    /** The worst that the changes amount to. */
    public enum Result { CANNOT_START, FAILS_IF_CALLED, NOTHING_FOUND }

    public boolean runs() {
        return changes.isEmpty();
    }

    public Result result() {
        return changes.stream().anyMatch(Change::blocksStart) ? Result.CANNOT_START
                : runs() ? Result.NOTHING_FOUND : Result.FAILS_IF_CALLED;
    }
}
