// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.queues.QueueName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a look for one message has shown.
 *
 * @param places such as "backout queue ORDERS.BOQ", for each queue that has it
 * @param others the queues that do not
 * @param unread a sentence for each queue that could not be read
 */
public record Location(List<String> places, List<Queue> others, List<String> unread) {
    private static final String UNSEEN_MEANS =
            "may have expired, or IBM's client, backstop dlq or another program may have taken it.";

    /** @param role "input", "backout", "dead-letter" or "trash" */
    public record Queue(String role, QueueName name) {
        public static final String INPUT = "input";
    }

    public static Location unknown(String why) {
        return new Location(List.of(), List.of(), List.of(why));
    }

    public Location plus(Location other) {
        return new Location(both(places, other.places), both(others, other.others), both(unread, other.unread));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** @param lastQueue the one on which the message's history ends, if that is known */
    public String text(Optional<String> lastQueue) {
        if (!places.isEmpty()) {
            return "The message is now on " + String.join(" and on ", places) + ".";
        }
        if (!unread.isEmpty() || others.isEmpty()) {
            return ("It is not known where the message is now. " + String.join(" ", unread)).strip();
        }
        List<Queue> left = others.stream().filter(queue -> lastQueue.filter(queue.name()::is).isPresent()).toList();
        if (left.isEmpty()) {
            return "The message is no longer on " + anyOf(others) + ", or it is being delivered. "
                    + lastQueue.map(queue -> "Its history ends on " + queue + ".").orElse(
                            "Unless the latest entry says that it was deleted or sent elsewhere, it " + UNSEEN_MEANS);
        }
        // A delivery hides its message from a browse.
        boolean mayBeHidden = left.stream().map(Queue::role).anyMatch(Queue.INPUT::equals);
        List<Queue> rest = others.stream().filter(queue -> !left.contains(queue)).toList();
        return (mayBeHidden ? "Unless it is being delivered, the" : "The") + " message has left " + lastQueue.get()
                + " by means that Backstop did not see. "
                + (rest.isEmpty() ? "" : "It is not on " + anyOf(rest) + " either. ") + "It " + UNSEEN_MEANS;
    }

    private static String anyOf(List<Queue> queues) {
        List<String> names = queues.stream().map(queue -> queue.name().name()).distinct().toList();
        int last = names.size() - 1;
        return (last == 0 ? "" : String.join(", ", names.subList(0, last)) + " or ") + names.get(last);
    }
}
