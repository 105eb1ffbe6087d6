// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Variables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A {@code backstop.yaml} that has been read, with the line of each key. */
public final class DescriptionFile {
    public static final String NAME = "backstop.yaml";

    private final Path path;
    private final SectionReader reader;
    private final Description description;

    private DescriptionFile(Path path) throws InvalidDescriptionException {
        this.path = path;
        reader = new SectionReader(path);
        description = Records.description(reader.read());
    }

    /** Reads and validates a file. It needs no server, no queue manager and no secret. */
    public static DescriptionFile read(Path path) throws InvalidDescriptionException {
        DescriptionFile file = new DescriptionFile(path);
        refuse(Stream.concat(file.reader.problems.stream(), file.problems().stream()).toList());
        return file;
    }

    /** Reads a file whose keys are right, whatever their values are: one that was installed under earlier rules. */
    public static DescriptionFile parse(Path path) throws InvalidDescriptionException {
        DescriptionFile file = new DescriptionFile(path);
        refuse(file.reader.problems);
        return file;
    }

    /** Returns what {@link #read} would refuse of a file that could be parsed. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>(reader.invalidNames);
        for (GivenValue value : reader.values) {
            value.problem().ifPresent(text -> problems.add(new Problem(path, value.line(), text)));
        }
        // One wrong value would break several rules between values.
        return problems.isEmpty() && reader.problems.isEmpty() ? DescriptionRules.problems(this) : problems;
    }

    public Path path() {
        return path;
    }

    public Description description() {
        return description;
    }

    /** Returns the absolute path of a file that the description names. */
    public Path resolve(String file) {
        return path.toAbsolutePath().resolveSibling(file).normalize();
    }

    /** Returns a problem at the line of the deepest of these nested keys that the file has. */
    public Problem problem(String text, String... keys) {
        List<String> at = List.of(keys);
        while (!at.isEmpty() && !has(at)) {
            at = at.subList(0, at.size() - 1);
        }
        return new Problem(path, reader.lines.getOrDefault(at, 0), text);
    }

    boolean has(List<String> keys) {
        return reader.lines.containsKey(keys);
    }

    /**
     * Returns all values of {@code secrets.env} beside the file, and from the environment those that the description
     * needs besides.
     *
     * @throws InvalidDescriptionException if one is missing, cannot be stored as it is, or is refused by the adapter
     */
    public Map<String, String> secrets(Map<String, String> environment) throws InvalidDescriptionException {
        return secrets(reader.values, environment);
    }

    /** As {@link #secrets}, but needs only those of an {@code env-entry}, which go into an archive. */
    public Map<String, String> entryValues(Map<String, String> environment) throws InvalidDescriptionException {
        List<GivenValue> entries = reader.values.stream()
                .filter(value -> value.shape().content() == Shape.Content.ENTRY && value.hasVariable()).toList();
        return entries.isEmpty() ? Map.of() : secrets(entries, environment);
    }

    private Map<String, String> secrets(List<GivenValue> users, Map<String, String> environment)
            throws InvalidDescriptionException {
        SecretsFile secrets = SecretsFile.read(path.resolveSibling(SecretsFile.NAME));
        Map<String, String> values = new LinkedHashMap<>(secrets.values());
        List<Problem> problems = new ArrayList<>();
        Set<String> seen = new HashSet<>(values.keySet());
        for (GivenValue value : users) {
            for (String name : Variables.in(value.text())) {
                if (seen.add(name)) {
                    fromEnvironment(name, environment.get(name), secrets).ifPresentOrElse(
                            problem -> problems.add(new Problem(path, value.line(), problem)),
                            () -> values.put(name, environment.get(name)));
                }
            }
        }
        refuse(problems);
        users.stream().filter(GivenValue::hasVariable).forEach(value ->
                value.problemWith(values).ifPresent(text -> problems.add(new Problem(path, value.line(), text))));
        refuse(problems);
        return values;
    }

    /** Returns why the environment's value cannot be taken. */
    private static Optional<String> fromEnvironment(String name, String value, SecretsFile secrets) {
        if (value == null || value.isEmpty()) {
            return Optional.of(name + " has no value. " + (secrets.names().contains(name)
                    ? "Fill it in in secrets.env, or write '' there for none"
                    : "Add " + name + "='...' to secrets.env beside this file"));
        }
        return SecretsFile.obstacle(value).map(text -> "the environment's value of " + name + " " + text);
    }

    private static void refuse(List<Problem> problems) throws InvalidDescriptionException {
        if (!problems.isEmpty()) {
            throw new InvalidDescriptionException(problems);
        }
    }
}
