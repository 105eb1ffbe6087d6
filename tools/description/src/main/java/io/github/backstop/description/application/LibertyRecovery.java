// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.Map;

/** By default, Liberty recovers after a crash only when the next transaction begins. */
public final class LibertyRecovery {
    /** Of the element {@code transaction}. Recovery can begin before the adapter, and would then wait a minute. */
    public static final Map<String, String> ATTRIBUTES = Map.of("recoverOnStartup", "true",
            "heuristicRetryInterval", "5s");

    private LibertyRecovery() { }
}
