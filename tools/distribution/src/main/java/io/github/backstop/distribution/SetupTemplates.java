// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.render.NativeFiles;
import io.github.backstop.description.resolve.Installations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Completes the set-ups of the servers that {@code install} does not change, with lines that {@code render} writes.
 * A line of the form
 *
 * <pre>{@code @@ port.yaml wildfly.cli ~ SELECTION ~ PATTERN ~ REPLACEMENT ~ ...}</pre>
 *
 * becomes those lines of that description's native file in which the selection is found, with the replacements.
 */
final class SetupTemplates {
    private static final String MARK = "@@ ";

    private final Path descriptions;
    private final Path scratch;
    private final Map<String, Map<String, String>> rendered = new HashMap<>();

    /** @param scratch an empty directory */
    SetupTemplates(Path descriptions, Path scratch) throws IOException {
        this.descriptions = descriptions;
        this.scratch = Files.createDirectories(scratch);
        Files.writeString(scratch.resolve("driver.jar"), ""); // the user supplies the real one
    }

    /** @param args the directory of the descriptions; a directory for scratch files; the set-ups, which are changed */
    public static void main(String[] args) throws IOException {
        new SetupTemplates(Path.of(args[0]), Path.of(args[1])).complete(Path.of(args[2]));
    }

    void complete(Path setup) throws IOException {
        for (Path file : Packager.files(setup).values()) {
            List<String> lines = Files.readAllLines(file);
            if (lines.stream().anyMatch(line -> line.startsWith(MARK))) {
                List<String> completed = new ArrayList<>();
                for (String line : lines) {
                    completed.addAll(line.startsWith(MARK) ? generated(line) : List.of(line));
                }
                Files.writeString(file, String.join("\n", completed) + "\n");
            }
        }
    }

    private List<String> generated(String instruction) throws IOException {
        String[] parts = instruction.substring(MARK.length()).split(" ~ ", -1);
        String[] source = parts[0].split(" ", 2);
        String text = nativeFiles(source[0]).get(source[1]).lines().filter(Pattern.compile(parts[1]).asPredicate())
                .collect(Collectors.joining("\n"));
        if (text.isEmpty()) {
            throw new IOException("no line is selected by " + instruction);
        }
        for (int i = 2; i < parts.length; i += 2) {
            Matcher found = Pattern.compile(parts[i], Pattern.MULTILINE).matcher(text);
            if (!found.find()) {
                throw new IOException(parts[i] + " is not found by " + instruction);
            }
            text = found.replaceAll(parts[i + 1]);
        }
        return text.lines().toList();
    }

    private Map<String, String> nativeFiles(String description) throws IOException {
        if (!rendered.containsKey(description)) {
            Path copy = Files.copy(descriptions.resolve(description), scratch.resolve(description),
                    StandardCopyOption.REPLACE_EXISTING);
            rendered.put(description, NativeFiles.of(Installations.of(DescriptionFile.read(copy))));
        }
        return rendered.get(description);
    }
}
