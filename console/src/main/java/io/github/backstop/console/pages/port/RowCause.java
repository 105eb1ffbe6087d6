// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the overview says about a port, in at most two lines.
 *
 * @param beside the short line beside the numbers
 * @param below  the long line under them; often empty
 * @param opens  whether the last line opens to show the remedy
 */
public record RowCause(List<Part> beside, List<Part> below, boolean opens) {
    /** The characters that fit beside the numbers in a window of 1280 pixels, also with several servers. */
    private static final int SHORT = 40;

    /** @param href empty for text that may be an application's, which is shown as it is */
    public record Part(String text, String href, String style) { }

    public static RowCause of(PortRow row) {
        String page = Link.port(row.name()).href();
        if (row.awaitsRestart()) {
            return new RowCause(List.of(new Part("Saved; restart the application", page, "toned")), List.of(), false);
        }
        List<Part> beside = new ArrayList<>();
        List<Part> below = new ArrayList<>();
        Optional<Diagnosis> diagnosis = row.diagnoses().stream().findFirst();
        String cause = diagnosis.map(first -> Format.unqualified(FailureCause.explained(first.cause())))
                .orElse("");
        List<Part> lead = diagnosis.map(first -> List.of(new Part(headline(row, first), page, "toned")))
                .orElseGet(() -> ofHealthy(row));
        boolean tellsRetries = row.retrying() > 0 && row.condition() != Condition.FAILING;
        if (cause.isEmpty()) {
            boolean fits = !tellsRetries && lead.stream().allMatch(part -> part.text().length() <= SHORT);
            (fits ? beside : below).addAll(lead);
        } else if (row.hasFault()) {
            below.addAll(lead); // MQ's reason is at its end, which would be cut off beside the numbers
            below.add(new Part(cause, "", ""));
        } else {
            beside.addAll(row.condition() == Condition.REFUSED ? List.of() : lead); // its cause says the same
            below.add(new Part(cause, "", ""));
        }
        if (tellsRetries) {
            beside.add(new Part(Format.number(row.retrying()) + " waiting for a retry", page + "#retrying", ""));
        }
        if (!row.fleet().isMissing() && !row.fleet().refusal().isEmpty()) {
            below.add(new Part(Reason.parse(row.fleet().refusal()).line(), page, "toned warn"));
        }
        row.savedProblem().filter(any -> !row.isStoppedBySaved()).ifPresent(problem -> below.add(
                new Part("Cannot start with its saved settings: " + Reason.parse(problem).line(), page, "toned warn")));
        row.queueWarnings().forEach(warning -> below.add(new Part(warning, page, "toned warn")));
        row.unknownDepths().ifPresent(why -> below.add(new Part(why, "", "quiet")));
        return new RowCause(beside, below, diagnosis.isPresent());
    }

    /** A mistake in the set-up has no exception to show, which leaves room for its remedy. */
    private static String headline(PortRow row, Diagnosis diagnosis) {
        return Sentences.join(row.headline(diagnosis),
                row.cannotStart() && diagnosis.cause().isEmpty() ? diagnosis.action() : "");
    }

    private static List<Part> ofHealthy(PortRow row) {
        if (!row.queues().cause().isEmpty()) {
            String share = Format.number(row.queues().causeCount()) + " of " + Format.number(row.failed())
                    + " failed";
            return List.of(new Part(Format.unqualified(row.queues().cause()),
                    Link.to("failures").with("port", row.name()).href(), ""), new Part(share, "", "quiet"));
        }
        return row.isStandby() ? List.of(new Part("Another consumer has the queue to itself", "", "quiet")) : List.of();
    }
}
