// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.sequences.Attempt;
import io.github.backstop.servers.sequences.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each sequence's deliveries, rows and replies with its {@link SequenceOutcome}. */
final class SequenceLedger {

    private final Map<String, List<String>> entries;
    private final Map<String, List<String>> attempts;
    private final Map<String, List<String>> failures;
    private final List<String> moved;
    private final BeanServer server;

    /** @param written all rows and replies */
    SequenceLedger(BeanServer server, List<String> written, List<String> moved, String serverOutput) {
        this.server = server;
        this.moved = moved;
        entries = byId(written.stream());
        attempts = byId(after(Attempt.BEGUN, serverOutput));
        failures = byId(after(Attempt.FAILED, serverOutput));
    }

    private static Stream<String> after(String mark, String output) {
        return output.lines().filter(line -> line.contains(mark))
                .map(line -> line.substring(line.indexOf(mark) + mark.length()));
    }

    private static Map<String, List<String>> byId(Stream<String> texts) {
        return texts.map(text -> text.split(" ", 2)).collect(Collectors.groupingBy(parts -> parts[0],
                Collectors.mapping(parts -> parts[1], Collectors.toList())));
    }

    /** Returns what is wrong. */
    List<String> judge(SequencePort port, Sequence sequence) {
        int deliveries = attempts.getOrDefault(sequence.id(), List.of()).size();
        if (deliveries == 0) {
            return List.of("never delivered");
        }
        List<String> wrong = new ArrayList<>(Set.copyOf(failures.getOrDefault(sequence.id(), List.of())));
        boolean failsFirst = outcome(port, sequence, 1).fails();
        boolean poison = failsFirst && sequence.repeats();
        long moves = moved.stream().filter(sequence.text()::equals).count();
        if (moves != (poison ? 1 : 0)) {
            wrong.add("moved " + moves + " times");
        }
        int needed = failsFirst ? 2 : 1;
        boolean mayRepeat = poison || port.hasBatches();
        if (deliveries < needed || (deliveries > needed && !mayRepeat)) {
            wrong.add("delivered " + deliveries + " times");
        }
        List<String> found = new ArrayList<>(entries.getOrDefault(sequence.id(), List.of()));
        for (String entry : expected(port, sequence, deliveries)) {
            if (!found.remove(entry)) {
                wrong.add("lost " + entry);
            }
        }
        found.forEach(entry -> wrong.add("surplus " + entry));
        return wrong;
    }

    private List<String> expected(SequencePort port, Sequence sequence, int deliveries) {
        List<String> expected = new ArrayList<>();
        for (int attempt = 1; attempt <= deliveries; attempt++) {
            SequenceOutcome outcome = outcome(port, sequence, attempt);
            expected.addAll(outcome.separate());
            if (attempt == deliveries && !outcome.fails()) {
                expected.addAll(outcome.withDelivery());
            }
        }
        return expected;
    }

    private SequenceOutcome outcome(SequencePort port, Sequence sequence, int attempt) {
        return SequenceOutcome.of(server, port, sequence.stepsOf(attempt), attempt);
    }
}
