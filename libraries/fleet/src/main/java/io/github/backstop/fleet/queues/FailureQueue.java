// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A backout or dead-letter queue, once, however many ports use it and whatever they call it. */
public record FailureQueue(String key, String name, List<PortQueues> users) {
    public static List<FailureQueue> of(Collection<PortQueues> ports) {
        Map<String, FailureQueue> queues = new TreeMap<>();
        for (PortQueues port : ports) {
            port.failureQueues().map(QueueName::base).distinct().forEach(name -> {
                // A wrapped port sees only its own dead letters.
                String part = port.route().wrapped() && !port.backsOutTo(name) ? port.input().name() : "";
                String key = key(name, port.queueManagerId()) + part;
                queues.merge(key, new FailureQueue(key, name, List.of(port)), (known, added) ->
                        new FailureQueue(key, name, Stream.concat(known.users.stream(), Stream.of(port)).toList()));
            });
        }
        return List.copyOf(queues.values());
    }

    /** Returns the key of a queue on IBM MQ. */
    public static String key(String name, String queueManagerId) {
        return name + ' ' + queueManagerId + ' ';
    }

    /** Returns the QMID in the key of a queue on IBM MQ, whose name has no space; empty for an empty key. */
    public static String queueManagerIdOf(String key) {
        return key.substring(key.indexOf(' ') + 1).strip();
    }

    public String queueManager() {
        return users.get(0).queueManager();
    }

    public boolean hasName(String other) {
        return name.equals(other) || users.stream().anyMatch(user -> nameFor(user).equals(other));
    }

    public boolean isWrapped() {
        return users.get(0).route().wrapped();
    }

    public boolean isDeadLetterQueue() {
        return users.get(0).deadLetter().filter(queue -> queue.is(name)).isPresent();
    }

    public List<PortQueues> backoutUsers() {
        return users.stream().filter(user -> user.backsOutTo(name)).toList();
    }

    public Optional<PortQueues> consumerOf(String queue) {
        return users.stream().filter(user -> user.input().is(queue)).findFirst();
    }

    /** Returns the name under which this port opens it. */
    public String nameFor(PortQueues user) {
        return user.failureQueues().filter(queue -> queue.is(name)).findFirst().map(QueueName::name).orElse(name);
    }
}
