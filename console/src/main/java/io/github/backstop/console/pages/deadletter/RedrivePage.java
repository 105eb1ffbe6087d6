// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.dlq.management.OpenRedrive;

/** The progress of a port's running or last redrive. */
public record RedrivePage(Visit visit, String state, int seen, int matched, int redriven, int refused,
        String lastRefusal) {

    static RedrivePage of(Visit visit, OpenRedrive now) {
        return new RedrivePage(visit, now.getState(), now.getSeen(), now.getMatched(), now.getRedriven(),
                now.getRefused(), now.getLastRefusal());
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
