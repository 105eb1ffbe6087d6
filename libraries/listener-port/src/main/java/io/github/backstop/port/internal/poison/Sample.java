// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The ids of a stretch of a queue, from which one {@link Trial} picks messages that are likely to be good. Each attempt
 * reads one stretch of a fixed length, and the next goes on behind it. So a sample costs the same at any depth, and
 * the attempts reach every part of the queue in the end. Not thread safe.
 */
public final class Sample {

    /** Reads ids in the order of the queue. */
    public interface Browser<E extends Exception> {
        /** @param after empty for the start of the queue; if no message has that id, the result is empty */
        List<String> ids(Optional<String> after, int most) throws E;
    }

    /** Where a stretch begins: behind the message with that id, with so many ahead of it. */
    record Place(Optional<String> after, int ahead) {
        static final Place START = new Place(Optional.empty(), 0);
    }

    final Place start;
    /** Where the next attempt goes on. */
    final Place end;
    private final List<String> ids;
    private int picked;

    private Sample(Place start, List<String> read, int length) {
        this.start = start;
        boolean full = read.size() == length;
        end = full ? new Place(Optional.of(read.get(length - 1)), start.ahead() + length) : Place.START;
        // The message that marks the end must not be tried, as a put-back would move the mark.
        ids = new ArrayList<>(full ? read.subList(0, length - 1) : read);
    }

    static <E extends Exception> Sample read(Browser<E> browser, Place place, int length) throws E {
        List<String> ids = browser.ids(place.after(), length);
        return ids.isEmpty() && place.after().isPresent() ? read(browser, Place.START, length)
                : new Sample(place, ids, length);
    }

    /** Leaves out one message with that id. */
    void without(String id) {
        ids.remove(id);
    }

    /**
     * Takes the last message that has not been tried, else one of those spread over the stretch.
     *
     * @param turn 0 for the last; each further number names another place
     */
    Optional<String> take(Predicate<String> tried, int turn) {
        List<Integer> all = IntStream.range(0, ids.size()).boxed().toList();
        List<Integer> untried = all.stream().filter(index -> !tried.test(ids.get(index))).toList();
        List<Integer> choice = untried.isEmpty() ? all : untried;
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        // The reversed bits of 0, 1, 2, 3... are 0, 1/2, 1/4, 3/4...
        int back = (int) ((Integer.toUnsignedLong(Integer.reverse(turn)) * choice.size()) >>> Integer.SIZE);
        picked = choice.get(choice.size() - 1 - back);
        return Optional.of(ids.remove(picked));
    }

    /** Returns how many messages lie ahead of the one taken last, at most. */
    int ahead() {
        return start.ahead() + picked + 2;
    }
}
