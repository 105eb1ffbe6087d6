// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.description.model.Variables;
import io.github.backstop.platform.CommandWords;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code secrets.env}. No shell reads it, but pipelines may, so a value is taken only if a shell would read the
 * same. A refusal never shows any part of a value.
 */
public final class SecretsFile {
    public static final String NAME = "secrets.env";

    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)[ \\t]*(?:export[ \\t]+)?(" + Variables.NAME
            + ")=(.*)");
    private static final String COMMENT = "(?:[ \\t]+#.*|[ \\t]*)";
    /** A single quote within single quotes is written {@code '\''}. */
    private static final Pattern SINGLE_QUOTED = Pattern.compile("(?s)'((?:[^']++|'\\\\'')*+)'" + COMMENT);
    private static final Pattern DOUBLE_QUOTED = Pattern.compile("(?s)\"([^\"$`\\\\]*+)\"" + COMMENT);
    private static final Pattern PLAIN = Pattern.compile("(?!~|.*:~)([^\\s'\"$`\\\\;&|<>()]++)[ \\t]*");

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, Integer> lines = new LinkedHashMap<>();

    private SecretsFile() { }

    /** A file that does not exist has no values. */
    public static SecretsFile read(Path file) throws InvalidDescriptionException {
        SecretsFile secrets = new SecretsFile();
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return secrets;
        }
        int number = 0;
        for (String line : TextFile.read(file, 1).lines().toList()) {
            // It stops at the first problem, since the next line may be the rest of a value.
            Optional<String> problem = secrets.add(line, ++number);
            if (problem.isPresent()) {
                throw new InvalidDescriptionException(new Problem(file, number, problem.get()));
            }
        }
        return secrets;
    }

    /** Returns the values by name. An entry with nothing after its {@code =} is not filled in, and has none. */
    public Map<String, String> values() {
        return Collections.unmodifiableMap(values);
    }

    /** Returns the names of all entries, filled in or not. */
    public Set<String> names() {
        return Collections.unmodifiableSet(lines.keySet());
    }

    private Optional<String> add(String line, int number) {
        if (line.isBlank() || line.stripLeading().startsWith("#")) {
            return Optional.empty();
        }
        Matcher assignment = ASSIGNMENT.matcher(line);
        if (!assignment.matches()) {
            return Optional.of("this line is not NAME='value', without spaces around the =");
        }
        String name = assignment.group(1);
        Integer earlier = lines.putIfAbsent(name, number);
        if (earlier != null) {
            return Optional.of(name + " is already on line " + earlier + ". Keep one of them");
        }
        if (assignment.group(2).isBlank()) {
            return Optional.empty();
        }
        Optional<String> value = unquoted(assignment.group(2));
        if (value.isEmpty()) {
            return Optional.of("the value of " + name + " needs single quotes around it, on one line. Within them, "
                    + "write a single quote as '\\''");
        }
        values.put(name, value.get());
        return obstacle(value.get()).map(text -> "the value of " + name + " " + text);
    }

    private static Optional<String> unquoted(String text) {
        Matcher single = SINGLE_QUOTED.matcher(text);
        if (single.matches()) {
            return Optional.of(CommandWords.unescaped(single.group(1)));
        }
        return Stream.of(DOUBLE_QUOTED, PLAIN).map(form -> form.matcher(text)).filter(Matcher::matches)
                .map(found -> found.group(1)).findFirst();
    }

    /** Returns why a server would not keep a value as it is. */
    static Optional<String> obstacle(String value) {
        if (value.contains("${")) {
            return Optional.of("contains ${, which a server would expand. Choose another value");
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            return Optional.of("contains a line break, a tab or another control character. Choose another value");
        }
        return value.matches("(?s)[\u2018\u201c].*[\u2019\u201d]")
                ? Optional.of("has typographic quotes around it. Use plain single quotes") : Optional.empty();
    }

    /** Leaves out the values. */
    @Override
    public String toString() {
        return NAME + names();
    }
}
