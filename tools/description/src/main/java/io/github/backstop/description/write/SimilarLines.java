// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.archive.Source;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes one entry of the lines that say the same of several beans, resources or files. */
public final class SimilarLines {

    /** A name follows the word for its kind. Those of secrets and subscriptions are derived from a bean's. */
    private static final Pattern NAME = Pattern.compile("(?:(?<=\\b(?:bean|port|specification|factory|resource"
            + "|reference|variable) | subscriptionName=)|(?<=\\[|Fill in )(?=MQ_))[^\\s,;\\]]*[^\\s,;:.\\]]");

    private record Line(String text, Source source, List<String> names) { }

    private final Map<List<String>, List<Line>> byShape = new LinkedHashMap<>();

    /** Adds a line that reads {@code opening + place + text}. Lines are joined only if their openings are equal. */
    public void add(String opening, Source source, String place, String text) {
        List<String> names = NAME.matcher(text).results().map(MatchResult::group).toList();
        byShape.computeIfAbsent(List.of(opening, NAME.matcher(text).replaceAll("")), shape -> new ArrayList<>())
                .add(new Line(opening + place + text, source, names));
    }

    /** Returns the first line of each kind, with the count and the subjects of the others. */
    public List<String> entries() {
        return byShape.values().stream().map(SimilarLines::entry).toList();
    }

    private static String entry(List<Line> lines) {
        Line first = lines.get(0);
        if (lines.size() == 1) {
            return first.text();
        }
        List<String> others = lines.stream().skip(1).map(other -> difference(first, other)).toList();
        return first.text() + " (" + lines.size() + " in all: also " + String.join(", ", others) + ")";
    }

    private static String difference(Line first, Line other) {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < other.names().size(); i++) {
            if (!other.names().get(i).equals(first.names().get(i))) {
                names.add(other.names().get(i));
            }
        }
        if (names.isEmpty()) {
            return other.source().line() > 1 ? other.source().toString() : other.source().file().toString();
        }
        boolean sameFile = other.source().file().equals(first.source().file());
        return String.join(" with ", names) + (sameFile ? "" : " in " + other.source().file());
    }
}
