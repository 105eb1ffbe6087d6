// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.pages.html.Visit;
import javax.management.openmbean.CompositeData;

/** The progress of a port's running or last redrive. */
public record RedrivePage(Visit visit, String state, int seen, int matched, int redriven, int refused,
        String lastRefusal) {

    static RedrivePage of(Visit visit, CompositeData now) {
        return new RedrivePage(visit, (String) now.get("state"), (Integer) now.get("seen"),
                (Integer) now.get("matched"), (Integer) now.get("redriven"), (Integer) now.get("refused"),
                (String) now.get("lastRefusal"));
    }

    public boolean isRunning() {
        return state.equals("RUNNING");
    }

    public String title() {
        return switch (state) {
            case "RUNNING" -> "Redriving dead letters";
            case "CANCELLED" -> "Redrive cancelled";
            case "FAILED" -> "Redrive interrupted. No message was lost";
            default -> "Redrive finished";
        };
    }
}
