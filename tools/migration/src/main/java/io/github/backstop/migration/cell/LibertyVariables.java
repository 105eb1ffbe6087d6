// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.archive.Limits;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.archive.XmlFile;
import io.github.backstop.formats.text.ByteOrderMark;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The places where Liberty looks for a variable. The first wins: a {@code variable} with a value, the directory
 * {@code variables}, jvm.options, bootstrap.properties, the environment, and a {@code variable} with a default.
 *
 * @see <a href="https://openliberty.io/docs/latest/reference/config/server-configuration-overview.html">Overview</a>
 */
final class LibertyVariables {
    private static final TextFormat TEXT = new TextFormat("a text file of Liberty", TextFormat.MIB, 65_536, "#",
            false);
    private static final TextFormat VALUE = new TextFormat("a variable of Liberty", TextFormat.MIB, 65_536, "", false);
    private static final Pattern DIRECTORY =
            Pattern.compile("(wlp|server|shared|usr)\\.[a-z.]*dir|wlp\\.server\\.name");
    private static final String UNKNOWN = ". Such values are not known to the migration. Check them in secrets.env";
    private static final int DEEPEST = 10;

    private record Value(String text, String place) { }

    /** The options of each jvm.options, without their values. */
    final Map<Path, List<String>> options = new LinkedHashMap<>();
    final List<Origin.Note> notes = new ArrayList<>();

    private final Path directory;
    private final Limits.Total total;
    private final Map<String, Value> environment = new HashMap<>();
    private final Map<String, Value> properties = new HashMap<>();
    private final Map<String, Value> files = new HashMap<>();
    private final Map<String, Value> values = new HashMap<>();
    private final Map<String, Value> defaults = new HashMap<>();

    LibertyVariables(Path directory, Limits.Total total) throws UnreadableInputException {
        this.directory = directory;
        this.total = total;
        for (Path file : existing("server.env", "../../../etc", "../../shared", "")) {
            environment(file);
        }
        bootstrap(directory.resolve("bootstrap.properties"), 0);
        for (Path file : existing("jvm.options", "../../shared", "configDropins/defaults", "",
                "configDropins/overrides")) {
            options(file);
        }
        Path variables = directory.resolve("variables");
        for (Path file : Files.isDirectory(variables) ? CellDirectory.files(variables, DEEPEST).toList()
                : List.<Path>of()) {
            if (file.toString().endsWith(".properties")) {
                load(file).forEach((name, value) -> put(files, name, value, file));
            } else {
                variable(variables.relativize(file).toString().replace('\\', '/'), file);
            }
        }
    }

    /** A mounted secret may also hold a key store. */
    private void variable(String name, Path file) throws UnreadableInputException {
        total.add(file);
        try {
            put(files, name, TextReader.readString(file, VALUE).strip(), file);
        } catch (IOException e) {
            note(file, "has a variable that is not read: " + e.getMessage() + UNKNOWN);
        }
    }

    /** Returns whether the server lies in Liberty's {@code usr/servers}, so that the shared directories are known. */
    boolean isInstalled() {
        return directory.getParent() != null && directory.getParent().endsWith("servers");
    }

    private List<Path> existing(String name, String... places) {
        return Stream.of(places).filter(place -> isInstalled() || !place.startsWith(".."))
                .map(place -> directory.resolve(place).resolve(name).normalize()).filter(Files::isRegularFile).toList();
    }

    /** Every character of a value is literal. */
    private void environment(Path file) throws UnreadableInputException {
        String text = read(file);
        boolean expands = text.lines().anyMatch(line -> line.matches("#\\s*enable_variable_expansion\\s*"));
        if (expands) {
            note(file, "has a server.env that a shell expands. Its values with $, quotes or backslashes are not read"
                    + UNKNOWN);
        }
        text.lines().filter(line -> !line.startsWith("#") && line.indexOf('=') > 0).map(line -> line.split("=", 2))
                .filter(pair -> !expands || !pair[1].matches(".*[$`'\"\\\\].*"))
                .forEach(pair -> put(environment, pair[0].strip(), pair[1], file));
        if (environment.containsKey("VARIABLE_SOURCE_DIRS")) {
            note(file, "sets VARIABLE_SOURCE_DIRS, whose directories are not read, apart from variables/" + UNKNOWN);
        }
    }

    /** The including file wins. */
    private void bootstrap(Path file, int depth) throws UnreadableInputException {
        Map<String, String> own = new HashMap<>(Files.isRegularFile(file) ? load(file) : Map.of());
        // Liberty removes double quotes around a value here.
        own.replaceAll((name, value) -> value.replaceFirst("(?s)^\\s*\"(.*)\"\\s*$", "$1"));
        String include = own.getOrDefault("bootstrap.include", "");
        if (!include.isEmpty()) {
            Optional<Path> other = path(file.getParent(), include.replaceFirst("^file:", ""))
                    .filter(found -> Files.isRegularFile(found) && depth < DEEPEST);
            if (other.isPresent()) {
                bootstrap(other.get(), depth + 1);
            } else {
                note(file, "has bootstrap.include=" + XmlFile.oneLine(include) + ", which is not read" + UNKNOWN);
            }
        }
        own.forEach((name, value) -> put(properties, name, value, file));
    }

    private void options(Path file) throws UnreadableInputException {
        List<String> names = new ArrayList<>();
        read(file).lines().map(String::strip).filter(line -> line.startsWith("-")).map(line -> line.split("=", 2))
                .forEach(pair -> {
                    names.add(XmlFile.oneLine(pair[0]));
                    if (pair[0].startsWith("-D")) {
                        put(properties, pair[0].substring(2), pair.length == 1 ? "" : pair[1], file);
                    }
                });
        options.put(directory.relativize(file), names);
    }

    /** Resolves a location that may begin with one of Liberty's own directories. */
    Optional<Path> path(Path base, String location) {
        try {
            return Optional.of(base.resolve(withDirectories(location)).normalize());
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    String withDirectories(String location) {
        String result = location.replace("${server.config.dir}", directory + "/");
        return !isInstalled() ? result : result.replace("${wlp.user.dir}", directory + "/../../")
                .replace("${wlp.install.dir}", directory + "/../../../")
                .replace("${wlp.server.name}", directory.getFileName().toString())
                .replace("${shared.config.dir}", directory + "/../../shared/config/")
                .replace("${shared.resource.dir}", directory + "/../../shared/resources/");
    }

    /** Reads the bytes as Liberty does: as ISO 8859-1 with escapes. */
    private Map<String, String> load(Path file) throws UnreadableInputException {
        total.add(file);
        Properties loaded = new Properties();
        try {
            Limits.checkSize(directory.relativize(file), Files.size(file), TEXT.maxBytes());
            byte[] bytes = Files.readAllBytes(file);
            if (ByteOrderMark.charset(bytes).isPresent()) {
                note(file, "has a properties file with a byte order mark, which makes Liberty and this command misread "
                        + "it. Save it as ISO 8859-1");
            }
            loaded.load(new ByteArrayInputStream(bytes));
        } catch (IOException | IllegalArgumentException e) {
            throw new UnreadableInputException(directory.relativize(file) + ": cannot be read: " + e.getMessage());
        }
        return loaded.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, loaded::getProperty));
    }

    private String read(Path file) throws UnreadableInputException {
        total.add(file);
        try {
            return TextReader.readString(file, TEXT);
        } catch (IOException e) {
            throw new UnreadableInputException(directory.relativize(file) + ": cannot be read: " + e.getMessage());
        }
    }

    private void put(Map<String, Value> place, String name, String value, Path file) {
        place.put(name, new Value(XmlFile.oneLine(value), "from " + directory.relativize(file)));
    }

    private void note(Path file, String text) {
        notes.add(new Origin.Note(directory.relativize(file), 1, text));
    }

    /** Takes a {@code variable} element. Returns false if an earlier one makes Liberty ignore it. */
    boolean define(XmlElement variable, boolean ignoreConflict) {
        String name = variable.get("name");
        if (ignoreConflict && (values.containsKey(name) || defaults.containsKey(name))) {
            return false;
        } else if (variable.attributes().containsKey("value")) {
            values.put(name, new Value(variable.get("value"), "from " + variable.source()));
        } else if (variable.attributes().containsKey("defaultValue")) {
            defaults.put(name, new Value(variable.get("defaultValue"), "its default in " + variable.source()));
        }
        return true;
    }

    /** Returns the names that code can read as system properties. */
    Set<String> propertyNames() {
        return properties.keySet();
    }

    InputVariables.Definition definition(String body) {
        String plain = body.replaceFirst("^env\\.", "");
        String underscored = plain.replaceAll("[^A-Za-z0-9]", "_");
        List<String> spellings = List.of(plain, underscored, underscored.toUpperCase(Locale.ROOT));
        Optional<String> set = spellings.stream().filter(environment::containsKey).findFirst();
        String name = Stream.concat(set.stream(), Stream.of(plain, spellings.get(2)))
                .filter(one -> one.matches("[A-Za-z_]\\w*")).findFirst().orElse(EnvironmentVariable.nameFor(plain));
        String own = plain.equals(body) && (spellings.contains(name) || DIRECTORY.matcher(body).matches())
                ? "${" + body + "}" : "";
        Optional<Value> fixed = Stream.of(values, files, properties).map(place -> place.get(body))
                .filter(Objects::nonNull).findFirst();
        Value value = fixed.or(() -> set.map(environment::get)).orElse(defaults.getOrDefault(body, new Value("", "")));
        return new InputVariables.Definition(fixed.isPresent() ? body : "env." + name, name, value.text(),
                value.place(), fixed.isPresent(), own);
    }
}
