// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.port.failure.Source;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A port's queues as its provider knows them.
 *
 * @param problem why the description may be incomplete
 */
public record PortQueues(PortRoute route, String queueManager, String queueManagerId, QueueName input,
        List<QueueName> backout, Optional<QueueName> deadLetter, String problem) {

    public String port() {
        return route.port();
    }

    /** As {@link PortRoute#topic}. */
    public String topic() {
        return route.topic();
    }

    /** Returns whether this is a subscriber whose BOQNAME is not known, so that it may back out to any queue. */
    public boolean backoutUnknown() {
        return !topic().isEmpty() && !problem.isEmpty();
    }

    public Source asSource(Source.Backout where) {
        return new Source(port(), topic().isEmpty() ? input.name() : topic(), input.base(), !topic().isEmpty(), where);
    }

    public boolean backsOutTo(String queue) {
        return backout.stream().anyMatch(name -> name.is(queue));
    }

    Stream<QueueName> failureQueues() {
        return Stream.concat(backout.stream(), deadLetter.stream());
    }
}
