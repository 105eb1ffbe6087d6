// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.explain;

import io.github.backstop.console.pages.html.Format;
import io.github.backstop.port.management.ExplainedRound;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A box in the drawing of a message's deliveries. The tone is a class of the style sheet. */
public record Stage(String text, String tone) {

    /** Beyond this, draw only the first and last deliveries. */
    private static final int MOST_DRAWN = 6;

    /** Draws the rounds of an explanation, each of which begins with a start of the port. */
    static List<Stage> of(List<ExplainedRound> rounds) {
        List<Stage> stages = new ArrayList<>();
        for (ExplainedRound round : rounds) {
            int times = round.getTimes();
            if (times != 1) {
                stages.add(new Stage(times == 0 ? "Every start ends the same way"
                        : Format.number(times) + " starts end the same way", "bad"));
                continue;
            } else if (!stages.isEmpty()) {
                stages.add(new Stage("Port is started", "idle"));
            }
            String ending = round.getEnding();
            boolean endless = ending.equals("ENDLESS") || ending.equals("PROVIDER_DECIDES");
            stages.addAll(deliveries(round.getFirstDelivery(), endless ? 2 : round.getDeliveries()));
            stages.add(ending(ending, round.getQueue()));
        }
        return stages;
    }

    private static List<Stage> deliveries(int first, int count) {
        return count <= MOST_DRAWN ? IntStream.range(0, count).mapToObj(i -> delivery(first + i)).toList()
                : List.of(delivery(first), delivery(first + 1),
                        new Stage(Format.number(count - 3L) + " more fail", "warn"), delivery(first + count - 1));
    }

    private static Stage delivery(int number) {
        return new Stage("Delivery " + Format.number(number) + " fails", "warn");
    }

    private static Stage ending(String kind, String queue) {
        return switch (kind) {
            case "BACKED_OUT_TO_QUEUE", "DEAD_LETTERED" -> new Stage("Moved to " + queue, "good");
            case "STOPS" -> new Stage("Port stops", "bad");
            case "NO_PLACE" -> new Stage("No queue accepts it; port stops", "bad");
            case "CIRCLES", "ENDLESS" -> new Stage("Repeats for ever", "bad");
            case "PROVIDER_DECIDES" -> new Stage("Repeats up to the provider's limit", "idle");
            case "REFUSED" -> new Stage("Port does not start", "bad");
            default -> new Stage(Format.label(kind), "bad");
        };
    }
}
