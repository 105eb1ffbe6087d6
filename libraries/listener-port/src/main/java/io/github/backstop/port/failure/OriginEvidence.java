// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import io.github.backstop.port.failure.Source.Backout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about where a backed-out message came from, and the one rule by which every resend adds it up.
 *
 * @param candidates the ports that back out to its queue, and the subscribers whose backout queue is unknown
 * @param recorded   where the journal saw it fail, or a copy that the journal cannot tell from it; newest first
 * @param claimed    the queue in {@code jms.Dst}, which the sender controls
 * @param topic      that it names; empty if it names none
 */
public record OriginEvidence(List<Source> candidates, List<Source> recorded, Optional<Source> claimed, String topic) {

    public boolean isEmpty() {
        return recorded.isEmpty() && claimed.isEmpty();
    }

    /**
     * Returns the only possible source. None is assumed without evidence, because consumers that Backstop does not
     * know may have the same backout queue.
     */
    public Optional<Source> origin() {
        List<Source> possible = possible();
        return possible.stream().findFirst().filter(only -> possible.size() == 1 && !isEmpty());
    }

    /** Returns the sources that remain. One that backs out elsewhere is no target, but it prevents a guess. */
    public List<Source> possible() {
        if (recorded.isEmpty()) {
            return claimed.map(List::of).orElseGet(this::withoutEvidence);
        }
        List<Source> failedHere = recorded.stream().filter(source -> source.backout() != Backout.ELSEWHERE).toList();
        return distinct(Stream.concat((failedHere.isEmpty() ? recorded : failedHere).stream(),
                claimed.filter(source -> source.backout() == Backout.HERE).stream()));
    }

    /** A topic rules out no queue, because any queue can be the destination of a subscription. */
    private List<Source> withoutEvidence() {
        List<Source> left =
                distinct(candidates.stream().filter(source -> source.backout() == Backout.HERE || !topic.isEmpty()));
        return topic.isEmpty() || !left.stream().allMatch(Source::subscriber) ? left
                : left.stream().filter(source -> source.mayReceive(topic)).toList();
    }

    private static List<Source> distinct(Stream<Source> sources) {
        List<Source> distinct = new ArrayList<>();
        sources.forEachOrdered(source -> {
            if (distinct.stream().noneMatch(source::isSame)) {
                distinct.add(source);
            }
        });
        return distinct;
    }
}
