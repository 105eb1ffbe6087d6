// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A stretch of a queue, from which one {@link Trial} picks messages that are likely to be good. Each attempt reads a
 * fixed number of messages, and the next attempt continues from there. So a sample costs the same at any depth, and the
 * attempts eventually cover the whole queue. Not thread safe.
 */
public final class Sample {

    /** Reads messages in the order of the queue. */
    public interface Browser<E extends Exception> {
        /** @param first the message to begin with, or empty for the head; if it has gone, the result is empty */
        List<Found> read(Optional<Found> first, int most) throws E;
    }

    /** Where a stretch begins, and how many messages lie ahead of it. */
    record Place(Optional<Found> first, int ahead) {
        static final Place START = new Place(Optional.empty(), 0);
    }

    /** Its multiples spread evenly over a stretch, even if only every second or third attempt reads that stretch. */
    private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

    final Place start;
    /** Where the next attempt continues. */
    final Place end;
    private final List<Found> messages;
    private int picked;

    private Sample(Place start, List<Found> read, int length) {
        this.start = start;
        boolean full = read.size() == length;
        end = full ? new Place(Optional.of(read.get(length - 1)), start.ahead() + length - 1) : Place.START;
        // The last message is left to the next attempt, because a put-back would remove it from its place.
        messages = new ArrayList<>(full ? read.subList(0, length - 1) : read);
    }

    static <E extends Exception> Sample read(Browser<E> browser, Place place, int length) throws E {
        List<Found> read = browser.read(place.first(), length);
        return read.isEmpty() && place.first().isPresent() ? read(browser, Place.START, length)
                : new Sample(place, read, length);
    }

    void removeFirst(Predicate<Found> test) {
        messages.stream().filter(test).findFirst().ifPresent(messages::remove);
    }

    boolean hasOtherThan(String id) {
        return messages.stream().anyMatch(message -> !message.id().equals(id));
    }

    /** Returns the different counts of the messages that have been backed out, the lowest first. */
    IntStream backoutCounts() {
        return messages.stream().mapToInt(Found::backoutCount).filter(count -> count > 0).distinct().sorted();
    }

    /**
     * Takes a message that has not been tried, or any if all have.
     *
     * @param turn 0 for the last such message; higher numbers spread the choice over the stretch
     */
    Optional<Found> take(Predicate<String> tried, int turn) {
        List<Integer> all = IntStream.range(0, messages.size()).boxed().toList();
        List<Integer> untried = all.stream().filter(index -> !tried.test(messages.get(index).id())).toList();
        List<Integer> choice = untried.isEmpty() ? all : untried;
        if (choice.isEmpty()) {
            return Optional.empty();
        }
        int back = (int) (turn * GOLDEN_RATIO % 1 * choice.size());
        picked = choice.get(choice.size() - 1 - back);
        return Optional.of(messages.remove(picked));
    }

    /** Returns how many messages lie ahead of the one taken last, at most. */
    int ahead() {
        return start.ahead() + picked + 2;
    }
}
