// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.pages.html.Visit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.management.openmbean.CompositeData;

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
    public record Letter(String id, Kind kind, String explanation, String putBy, String putTime, int length) { }

    static DeadLetterList of(Visit visit, CompositeData[] letters) {
        return new DeadLetterList(visit, Arrays.stream(letters).map(data -> new Letter((String) data.get("messageId"),
                new Kind((String) data.get("destination"), (String) data.get("destinationManager"),
                        (String) data.get("reason")), (String) data.get("reasonInWords"), (String) data.get("putBy"),
                (String) data.get("putTime"), (Integer) data.get("length"))).toList());
    }

    public List<Letter> shown() {
        return letters.stream().limit(visit.link().all("all").isEmpty() ? SHOWN : LIMIT).toList();
    }

    /** Returns the count of each kind, largest first. */
    public List<Map.Entry<Kind, Long>> kinds() {
        return letters.stream().collect(Collectors.groupingBy(Letter::kind, Collectors.counting())).entrySet().stream()
                .sorted(Map.Entry.<Kind, Long>comparingByValue().reversed()
                        .thenComparing(kind -> kind.getKey().filter())).toList();
    }
}
