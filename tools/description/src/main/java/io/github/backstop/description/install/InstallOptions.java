// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import java.time.Duration;
import java.util.Set;

/**
 * What the user has allowed.
 *
 * @param overwrite          the file wins each conflict
 * @param reset              names of the objects whose changes on the server are given up
 * @param changeSubscription a durable subscription may be left behind
 * @param waitFor            how long the ports may take, once all is deployed
 * @param waitForMissing     how long a port that ran before may at least be missing, because that takes a change back
 */
public record InstallOptions(boolean dryRun, boolean overwrite, Set<String> reset, boolean changeSubscription,
        Duration waitFor, Duration waitForMissing) { }
