// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.pages.html.Visit;
import javax.management.openmbean.CompositeData;

/** The progress of a port's running or last redrive. */
public record RedrivePage(Visit visit, String state, int seen, int matched, int redriven, int refused,
        String lastRefusal) {

    static RedrivePage of(Visit visit, CompositeData data) {
        return new RedrivePage(visit, (String) data.get("state"), (Integer) data.get("seen"),
                (Integer) data.get("matched"), (Integer) data.get("redriven"), (Integer) data.get("refused"),
                (String) data.get("lastRefusal"));
    }

    public boolean isRunning() {
        return state.equals("RUNNING");
    }

    public String title() {
        return switch (state) {
            case "RUNNING" -> "Resending dead letters";
            case "CANCELLED" -> "Resend cancelled";
            case "FAILED" -> "Resend interrupted by a connection failure. No message was lost";
            default -> "Resend finished";
        };
    }
}
