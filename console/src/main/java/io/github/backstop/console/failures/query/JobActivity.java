// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import java.util.List;

/** Tells one search which jobs moved messages while it ran. Both calls throw while the journal is unavailable. */
public interface JobActivity {

    void begin();

    /**
     * Returns the ids of the jobs, on any server, that may have moved a message since {@link #begin}.
     *
     * @param port empty for all ports
     */
    List<String> jobsSince(String port);
}
