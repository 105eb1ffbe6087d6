// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** All files of a Liberty server's configuration, in the order in which Liberty merges them. The last value wins. */
final class LibertyConfiguration {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(?:env\\.)?([^${}]+)}");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\s*(?:export +)?([\\w.]+)\\s*=\\s*(['\"]?)(.*)\\2");
    private static final int DEEPEST = 10;

    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<Path, ConfigFile> files = new LinkedHashMap<>();
    private final List<Element> elements = new ArrayList<>();
    private final ConfigFile own;

    LibertyConfiguration(Path installation, Path directory, Map<String, String> environment)
            throws IOException, RefusedException {
        this.directory = directory;
        Path user = directory.getParent().getParent();
        variables.putAll(environment);
        for (Path file : List.of(installation.resolve("etc/server.env"), user.resolve("shared/server.env"),
                directory.resolve("server.env"), directory.resolve("bootstrap.properties"))) {
            lines(file).stream().map(ASSIGNMENT::matcher).filter(Matcher::matches)
                    .forEach(line -> variables.put(line.group(1), line.group(3)));
        }
        Path output = Optional.ofNullable(variables.get("WLP_OUTPUT_DIR"))
                .map(all -> Path.of(all).resolve(directory.getFileName())).orElse(directory);
        Map.of("wlp.install.dir", installation, "wlp.user.dir", user, "server.config.dir", directory,
                "server.output.dir", output, "shared.app.dir", user.resolve("shared/apps"),
                "shared.config.dir", user.resolve("shared/config"), "shared.resource.dir",
                user.resolve("shared/resources")).forEach((name, path) -> variables.put(name, path + "/"));

        Path ownPath = directory.resolve("configDropins/defaults/backstop.xml");
        Set<Path> defaults = xmlFilesIn(ownPath.getParent());
        defaults.add(ownPath);
        for (Path file : defaults) {
            read(file);
        }
        read(directory.resolve("server.xml"));
        for (Path file : xmlFilesIn(directory.resolve("configDropins/overrides"))) {
            read(file);
        }
        own = files.get(ownPath);
    }

    /** Returns no lines for a missing file. A byte that is not UTF-8 does no harm. */
    static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
                : List.of();
    }

    Path directory() {
        return directory;
    }

    /** Returns the file that gets new objects. */
    ConfigFile own() {
        return own;
    }

    /** Returns the elements below the roots, as they were read. */
    List<Element> elements() {
        return elements;
    }

    List<Element> named(String name) {
        return elements.stream().filter(element -> element.getTagName().equals(name)).toList();
    }

    /** Returns an attribute of an element that a server has once, with its variables replaced. */
    String setting(String element, String attribute, String otherwise) {
        return last(named(element), attribute).map(this::resolve).orElse(otherwise);
    }

    static Optional<String> last(List<Element> merged, String attribute) {
        return merged.stream().filter(element -> element.hasAttribute(attribute))
                .map(element -> element.getAttribute(attribute)).reduce((first, second) -> second);
    }

    Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(this::resolve);
    }

    /** Leaves a variable that it does not know. */
    String resolve(String text) {
        String resolved = text;
        for (int depth = 0; depth < DEEPEST && resolved.contains("${"); depth++) {
            resolved = VARIABLE.matcher(resolved).replaceAll(found -> Matcher.quoteReplacement(
                    variables.getOrDefault(found.group(1), variables.getOrDefault(
                            found.group(1).replaceAll("\\W", "_").toUpperCase(Locale.ROOT), found.group()))));
        }
        return resolved;
    }

    Path path(String location) {
        return directory.resolve(resolve(location)).normalize();
    }

    /** Returns whether the path is known to be in this server's directory. */
    boolean isOwn(Path path) {
        return path.startsWith(directory) && !path.toString().contains("${");
    }

    /** Returns the files with unsaved changes. Other servers may read one that is not in this server's directory. */
    List<ConfigFile> changedFiles() throws IOException, RefusedException {
        List<ConfigFile> changed = new ArrayList<>();
        for (ConfigFile file : files.values()) {
            if (file.isChanged()) {
                changed.add(file);
                if (!isOwn(file.path())) {
                    throw new RefusedException("The change concerns " + file.path() + ", which other servers may "
                            + "include too. Make it there yourself, or move those elements into " + directory + ".");
                }
            }
        }
        return changed;
    }

    private void read(Path path) throws IOException, RefusedException {
        if (files.containsKey(path)) {
            return;
        }
        ConfigFile file = new ConfigFile(path);
        files.put(path, file);
        for (Element element : ConfigFile.children(file.root())) {
            elements.add(element);
            if (element.getTagName().equals("include")) {
                include(path, resolve(element.getAttribute("location")));
            } else if (element.getTagName().equals("variable") && element.hasAttribute("value")) {
                variables.put(element.getAttribute("name"), element.getAttribute("value"));
            } else if (element.getTagName().equals("variable")) {
                variables.putIfAbsent(element.getAttribute("name"), element.getAttribute("defaultValue"));
            }
        }
    }

    private void include(Path including, String location) throws IOException, RefusedException {
        Optional<Path> found = Stream.of(including.getParent(), directory, path("${shared.config.dir}"))
                .map(base -> base.resolve(location).normalize()).filter(Files::exists).findFirst();
        if (found.isPresent()) {
            for (Path file : Files.isDirectory(found.get()) ? xmlFilesIn(found.get()) : Set.of(found.get())) {
                read(file);
            }
        }
    }

    private static Set<Path> xmlFilesIn(Path directory) throws IOException {
        Set<Path> sorted = new TreeSet<>(Comparator.comparing(Path::toString, String.CASE_INSENSITIVE_ORDER));
        if (Files.isDirectory(directory)) {
            try (Stream<Path> all = Files.list(directory)) {
                all.filter(file -> file.toString().endsWith(".xml")).forEach(sorted::add);
            }
        }
        return sorted;
    }
}
