// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.plan.ServerPlan;

/** Counts with their nouns, for the report and the terminal. */
public final class Counts {

    private Counts() { }

    public static String of(int count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }

    public static String ports(ServerPlan plan) {
        return of(plan.ports().size(), "listener port", "listener ports");
    }
}
