// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.dlq.management.OpenRedrive;
import io.github.backstop.fleet.text.ShortText;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The progress of a redrive. */
public record RedriveStatus(
        @Schema(description = "Where and why, the last time; empty if nothing was refused.") String lastRefusal,
        @Schema(description = "Of them, those that are to go back.") int matched,
        @Schema(description = "Of them, those that have gone.") int redriven,
        @Schema(description = "Of them, those that stay, as their queue did not take them.") int refused,
        @Schema(description = "Messages looked at.") int seen,
        @Schema(description = "What it does.",
                enumeration = {"NONE", "RUNNING", "DONE", "CANCELLED", "FAILED"}) String state) {

    public static RedriveStatus of(OpenRedrive redrive) {
        return new RedriveStatus(ShortText.cut(redrive.getLastRefusal()), redrive.getMatched(), redrive.getRedriven(),
                redrive.getRefused(), redrive.getSeen(), redrive.getState());
    }
}
