// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.dlq.management.OpenDeadLetter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The dead letters that match a filter. */
public record DeadLetterList(Visit visit, List<Letter> letters) {

    /** The most that a port returns. */
    public static final int LIMIT = 1000;
    public static final int KINDS_SHOWN = 10;
    private static final int SHOWN = 50;

    /** Dead letters for the same queue with the same reason. */
    public record Kind(String destination, String manager, String reason) {

        /** Returns the pattern that selects them in a rules table. */
        public String filter() {
            return "DESTQ(" + quoted(destination) + ") DESTQM(" + quoted(manager) + ") REASON("
                    + reason.substring(reason.lastIndexOf(' ') + 1) + ')';
        }

        private static String quoted(String name) {
            return '\'' + (name.isEmpty() ? " " : name.replace("'", "''")) + '\'';
        }
    }

    /** One row. */
    public record Letter(String id, Kind kind, String explanation, String putBy, String putTime, int length) {
        public boolean hasHeader() {
            return !kind.reason().isEmpty();
        }
    }

    static DeadLetterList of(Visit visit, List<OpenDeadLetter> letters) {
        return new DeadLetterList(visit, letters.stream().map(one -> new Letter(one.getMessageId(),
                new Kind(one.getDestination(), one.getDestinationManager(), one.getReason()), one.getReasonInWords(),
                one.getPutBy(), one.getPutTime(), one.getLength())).toList());
    }

    public List<Letter> shown() {
        return letters.stream().limit(visit.link().all("all").isEmpty() ? SHOWN : LIMIT).toList();
    }

    /** Returns the count of each kind, largest first. */
    public List<Map.Entry<Kind, Long>> kinds() {
        return letters.stream().filter(Letter::hasHeader)
                .collect(Collectors.groupingBy(Letter::kind, Collectors.counting())).entrySet().stream()
                .sorted(Map.Entry.<Kind, Long>comparingByValue().reversed()
                        .thenComparing(kind -> kind.getKey().filter())).toList();
    }
}
