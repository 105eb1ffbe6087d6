// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.deadletter;

import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.queues.MessageContent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One dead letter, with the fields of each of its headers. */
public record DeadLetterPage(Visit visit, Map<String, List<MessageContent.Header>> structures, String bodyTitle,
        String body) {

    private static final Pattern FIELD = Pattern.compile("(?:(MQ[A-Z0-9]+)\\.)?([^:]+): ?(.*)");
    private static final String BODY = "body: ";

    /** @param dump the dead-letter handler's text form */
    static DeadLetterPage of(Visit visit, String dump) {
        List<String> lines = dump.lines().skip(1).map(String::strip).toList();
        Map<String, List<MessageContent.Header>> structures = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(BODY)) {
                return new DeadLetterPage(visit, structures, lines.get(i).substring(BODY.length()),
                        String.join("\n", lines.subList(i + 1, lines.size())));
            }
            Matcher field = FIELD.matcher(lines.get(i));
            if (field.matches()) {
                structures.computeIfAbsent(Objects.toString(field.group(1), "Other"), name -> new ArrayList<>())
                        .add(new MessageContent.Header(field.group(2), field.group(3)));
            }
        }
        return new DeadLetterPage(visit, structures, "", "");
    }

    /** Returns the queue in the dead-letter header, or an empty string. */
    public String destination() {
        return structures.getOrDefault("MQDLH", List.of()).stream().filter(field -> field.name().equals("DestQName"))
                .map(MessageContent.Header::value).findFirst().orElse("");
    }
}
