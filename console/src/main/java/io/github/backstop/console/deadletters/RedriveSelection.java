// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.deadletters;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.openmbean.CompositeData;

/**
 * The dead letters that a redrive is to take.
 *
 * @param seen    messages that were looked at to find them
 * @param targets of each, as {@code QUEUE} or {@code QUEUE@QMGR}; empty if its header names none
 */
public record RedriveSelection(String queue, int seen, List<String> names, List<String> targets) {

    /** Returns empty if a job could not name one of the messages or its target, so that the port must move them. */
    static Optional<RedriveSelection> of(CompositeData data) {
        List<String> names = List.of((String[]) data.get("names"));
        String[] queues = (String[]) data.get("destinations");
        String[] managers = (String[]) data.get("managers");
        if (names.stream().anyMatch(name -> name.matches("ID:0+-.*"))
                || Stream.of(queues).anyMatch(queue -> queue.contains("@"))) {
            return Optional.empty();
        }
        return Optional.of(new RedriveSelection((String) data.get("queue"), (Integer) data.get("seen"), names,
                IntStream.range(0, queues.length).mapToObj(i -> queues[i].isEmpty() || managers[i].isEmpty()
                        ? queues[i] : queues[i] + '@' + managers[i]).toList()));
    }
}
