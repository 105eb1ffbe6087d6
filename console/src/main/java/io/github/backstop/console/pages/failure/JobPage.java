// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.ports.PortStory;

/** A bulk job in words. */
public record JobPage(Visit visit, JobStatus status) {

    public String title() {
        return Format.label(status.action().name()) + ' ' + Format.count(status.total(), "message")
                + (status.dryRun() ? " (dry run)" : "");
    }

    public String doneLabel() {
        String done = switch (status.action()) {
            case RESEND -> "resent";
            case MOVE -> "moved";
            case DELETE -> "deleted";
        };
        return status.dryRun() ? "Would be " + done : PortStory.capital(done);
    }

    public String state() {
        return Format.label(status.state().name())
                + (status.refused() > 0 ? ", " + Format.number(status.refused()) + " refused" : "");
    }

    public String tone() {
        return switch (status.state()) {
            case RUNNING -> "info";
            case DONE -> status.refused() > 0 ? "warn" : "good";
            case CANCELLED -> "idle";
            case STOPPED, FAILED -> "bad";
        };
    }

    public int handled() {
        return status.done() + status.gone() + status.refused();
    }

    public boolean isRunning() {
        return status.state() == JobState.RUNNING;
    }

    public String href() {
        return Link.to("job").with("id", status.id()).href();
    }
}
