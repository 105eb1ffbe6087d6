// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a look for one message has shown.
 *
 * @param places such as "backout queue ORDERS.BOQ", for each queue that has it
 * @param others the names of the queues that do not
 * @param unread a sentence for each queue that could not be read
 */
public record Location(List<String> places, List<String> others, List<String> unread) {
    /** True after any entry, because one that names a discard or another queue also explains the absence. */
    public static final String LEFT_UNSEEN = "Unless the latest entry says where it went, Backstop did not see it "
            + "leave. It may have expired, or IBM's client, backstop dlq or another program may have taken it.";

    public static Location unknown(String why) {
        return new Location(List.of(), List.of(), List.of(why));
    }

    public Location plus(Location other) {
        return new Location(both(places, other.places), both(others, other.others), both(unread, other.unread));
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    public String text() {
        if (!places.isEmpty()) {
            return "The message is now on " + String.join(" and on ", places) + ".";
        }
        if (!unread.isEmpty() || others.isEmpty()) {
            return ("It is not known where the message is now. " + String.join(" ", unread)).strip();
        }
        int last = others.size() - 1;
        String queues = (last == 0 ? "" : String.join(", ", others.subList(0, last)) + " or ") + others.get(last);
        return "The message is no longer on " + queues + ", or it is being delivered. " + LEFT_UNSEEN;
    }
}
