// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import io.github.backstop.migration.internal.EnvironmentVariable;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Liberty's configuration as one list of elements: with its includes and drop-ins, and merged by id. */
final class LibertyConfig {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}]+)}");
    private static final Pattern OWN_DIRECTORY = Pattern.compile("^\\$\\{server\\.config\\.dir}/?");
    private static final TextFormat PROPERTIES = new TextFormat("a properties file", TextFormat.MIB, 65_536, "#!",
            false);
    private static final int DEEPEST = 20;
    private static final int LONGEST = 32_768;

    final List<XmlElement> elements = new ArrayList<>();
    /** The includes that could not be followed. */
    final List<XmlElement> missing = new ArrayList<>();
    private final Path directory;
    private final Set<Path> files = new HashSet<>();
    private final Map<List<String>, XmlElement> byId = new HashMap<>();
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> defaults = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> resolved = new HashMap<>();
    private int elementsRead;

    LibertyConfig(Path file, XmlElement root) throws UnreadableCellException {
        directory = file.toAbsolutePath().normalize().getParent();
        values.putAll(properties("bootstrap.properties"));
        environment.putAll(properties("server.env"));
        files.add(file.toAbsolutePath().normalize());
        include(directory.resolve("configDropins/defaults"), "MERGE");
        add(directory, root, "MERGE");
        include(directory.resolve("configDropins/overrides"), "MERGE");
    }

    private Map<String, String> properties(String name) throws UnreadableCellException {
        Properties properties = new Properties();
        if (Files.isRegularFile(directory.resolve(name))) {
            try {
                properties.load(new StringReader(TextReader.readString(directory.resolve(name), PROPERTIES)));
            } catch (IOException | IllegalArgumentException e) {
                throw new UnreadableCellException(name + ": cannot be read: " + e.getMessage());
            }
        }
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, key -> XmlFile.oneLine(properties.getProperty(key))));
    }

    private void include(Path path, String onConflict) throws UnreadableCellException {
        for (Path file : Files.isRegularFile(path) ? List.of(path) : CellDirectory.entries(path)) {
            if ((file.equals(path) || file.toString().endsWith(".xml")) && files.add(file.normalize())) {
                Limits.checkCount(directory, files.size(), 1000, "included files");
                add(file.getParent(), XmlFile.read(directory, file), onConflict);
            }
        }
    }

    private void add(Path base, XmlElement root, String onConflict) throws UnreadableCellException {
        elementsRead += size(root);
        Limits.checkCount(directory, elementsRead, Limits.XML_ELEMENTS, "elements in all its files");
        for (XmlElement element : root.children) {
            if (element.name().equals("include")) {
                String location = element.get("location");
                Optional<Path> file = OWN_DIRECTORY.matcher(location).find()
                        ? existing(directory, OWN_DIRECTORY.matcher(location).replaceFirst(""))
                        : existing(base, location).or(() -> existing(directory, location));
                if (file.isPresent()) {
                    include(file.get(), element.get("onConflict"));
                } else {
                    missing.add(element);
                }
            } else {
                define(element, onConflict);
            }
        }
    }

    private static int size(XmlElement element) {
        return 1 + element.children.stream().mapToInt(LibertyConfig::size).sum();
    }

    private Optional<Path> existing(Path base, String location) {
        try {
            return Optional.of(base.resolve(resolve(location).replaceAll("\\$\\{\\w+:([^}]*)}", "$1")))
                    .filter(file -> !location.isEmpty() && Files.exists(file));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private void define(XmlElement element, String onConflict) {
        if (element.name().equals("variable")) {
            boolean fixed = element.attributes.containsKey("value");
            (fixed ? values : defaults).put(element.get("name"), element.get(fixed ? "value" : "defaultValue"));
            resolved.clear();
        }
        boolean merges = !element.get("id").isEmpty() || element.name().matches("wmq(Jms|Messaging)Client");
        XmlElement earlier = merges ? byId.putIfAbsent(List.of(element.name(), element.get("id")), element) : null;
        if (earlier == null) {
            elements.add(element);
        } else if (!onConflict.equalsIgnoreCase("IGNORE")) {
            if (onConflict.equalsIgnoreCase("REPLACE")) {
                earlier.attributes.clear();
                earlier.children.clear();
            }
            earlier.attributes.putAll(element.attributes);
            for (XmlElement child : element.children) {
                earlier.children(child.name()).filter(one -> one.name().startsWith("properties")).findFirst()
                        .ifPresentOrElse(one -> one.attributes.putAll(child.attributes), () ->
                                earlier.children.add(child));
            }
        }
    }

    Stream<XmlElement> elements(String names) {
        return elements.stream().filter(element -> element.name().matches(names));
    }

    /** Expands variables. One that the environment sets or may override stays, as {@link EnvironmentVariable}. */
    String resolve(String text) {
        return resolve(text, 0);
    }

    private String resolve(String text, int depth) {
        String result = VARIABLE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(variable(found.group(1), depth)));
        return result.length() > LONGEST ? text : result;
    }

    private String variable(String name, int depth) {
        if (!resolved.containsKey(name) && depth <= DEEPEST) {
            String plain = name.replaceFirst("^env\\.", "");
            String variable = plain.matches("[A-Za-z_]\\w*") ? plain : EnvironmentVariable.nameFor(plain);
            resolved.put(name, new EnvironmentVariable(variable, "").expression()); // what a circular reference finds
            String fallback = resolve(environment.getOrDefault(variable, defaults.getOrDefault(name, "")), depth + 1);
            resolved.put(name, values.containsKey(name) ? resolve(values.get(name), depth + 1)
                    : new EnvironmentVariable(variable, fallback).expression());
        }
        return resolved.getOrDefault(name, "${" + name + "}");
    }
}
