// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.fleet.queues.Action;

/**
 * What a bulk job is to do.
 *
 * @param target    of a move; for a resend, where messages go whose origin is unknown
 * @param most      0 for all
 * @param perSecond 0 for no limit
 * @param dryRun    finds each message and opens its target, but changes nothing
 * @param confirmed required to start a delete that is no dry run
 * @param origin    for a resend, the port that the operator has chosen for messages whose origin is unknown
 * @param permanently whether a delete does without the trash queue
 */
public record JobRequest(Action action, Selection selection, String target, int most, double perSecond, boolean dryRun,
        boolean confirmed, String origin, boolean permanently) {
    private static final int MAX_PER_SECOND = 1_000_000;

    public JobRequest {
        target = target == null ? "" : target.strip();
        if (!target.matches("[\\w./%]{0,48}")) {
            throw new InvalidRequestException("%s must be a queue name: up to 48 letters, digits and . _ / %%",
                    parameter("target"));
        }
        if (action == Action.DELETE && !target.isEmpty()) {
            throw new InvalidRequestException("%s has no effect on a delete.", parameter("target"));
        }
        origin = origin == null ? "" : origin.strip();
        if (!origin.isEmpty() && !target.isEmpty()) {
            throw new InvalidRequestException("Give either %s or %s, not both.", parameter("origin"),
                    parameter("target"));
        }
        if (most < 0) {
            throw new InvalidRequestException("%s must be 0 or more.", parameter("most"));
        }
        if (!(perSecond >= 0 && perSecond <= MAX_PER_SECOND)) {
            throw new InvalidRequestException("%s must be from 0 (no limit) to %d.", parameter("perSecond"),
                    MAX_PER_SECOND);
        }
    }

    public JobRequest(Action action, Selection selection, String target, int most, double perSecond, boolean dryRun,
            boolean confirmed) {
        this(action, selection, target, most, perSecond, dryRun, confirmed, "", false);
    }

    /** Naming a port does not make a message its own. Naming where a resend sends the unknown ones includes them. */
    public boolean sparesUnknownOrigins() {
        boolean byPort = selection instanceof Selection.Matching matching && !matching.query().port().isEmpty();
        return byPort && (action != Action.RESEND || (origin.isEmpty() && target.isEmpty()));
    }

    public JobRequest withOrigin(String port) {
        return new JobRequest(action, selection, target, most, perSecond, dryRun, confirmed, port, permanently);
    }

    public JobRequest withPermanently(boolean value) {
        return new JobRequest(action, selection, target, most, perSecond, dryRun, confirmed, origin, value);
    }
}
