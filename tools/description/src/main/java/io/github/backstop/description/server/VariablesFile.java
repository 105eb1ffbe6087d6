// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import io.github.backstop.platform.CommandWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Backstop's lines in the file of variables that a server reads at each start, such as Liberty's server.env or
 * WildFly's standalone.conf. All other lines stay, byte for byte.
 */
public final class VariablesFile {
    private static final String BEGIN = "# Begin of the values from secrets.env. backstop install replaces them.";
    private static final String END = "# End of the values from secrets.env";
    /** Releases up to 0.14.0 named settings.sh. */
    private static final String ANY_BEGIN = "# Begin of the values from ";
    private static final String ANY_END = "# End of the values from ";

    private final List<String> before = new ArrayList<>();
    private final List<String> own = new ArrayList<>();
    private final List<String> after = new ArrayList<>();

    private VariablesFile(Path file) throws IOException, RefusedException {
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        List<String> lines = text.isEmpty() ? List.of() : List.of(text.split("\n"));
        List<String> markers = lines.stream().filter(line -> line.startsWith(ANY_BEGIN) || line.startsWith(ANY_END))
                .toList();
        if (markers.isEmpty()) {
            before.addAll(lines);
            return;
        }
        if (markers.size() != 2 || !markers.get(0).startsWith(ANY_BEGIN) || !markers.get(1).startsWith(ANY_END)) {
            throw new RefusedException(file + " has lost a comment that encloses Backstop's values. Delete those "
                    + "values and the other comment.");
        }
        int begin = lines.indexOf(markers.get(0));
        int end = lines.indexOf(markers.get(1));
        before.addAll(lines.subList(0, begin));
        own.addAll(lines.subList(begin + 1, end));
        after.addAll(lines.subList(end + 1, lines.size()));
    }

    /** Refuses a file in which these variables cannot be stored. */
    public static void check(Path file, Collection<String> names) throws IOException, RefusedException {
        new VariablesFile(file).refuseOthersLines(file, names);
    }

    /**
     * Adds or replaces the variables. They keep their place, because the user's later lines may read them.
     *
     * @param shell whether a shell runs the file. Otherwise each value is taken literally, with any quotes.
     */
    public static void store(Path file, Map<String, String> variables, boolean shell)
            throws IOException, RefusedException {
        VariablesFile parts = new VariablesFile(file);
        parts.refuseOthersLines(file, variables.keySet());
        List<String> lines = new ArrayList<>(parts.before);
        lines.add(BEGIN);
        parts.own.stream().filter(line -> variables.keySet().stream().noneMatch(name -> sets(line, name)))
                .forEach(lines::add);
        new TreeMap<>(variables).forEach((name, value) -> lines.add(asBytes(
                shell ? CommandWords.export(name, value) : name + "=" + value)));
        lines.add(END);
        lines.addAll(parts.after);
        PrivateFiles.write(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private void refuseOthersLines(Path file, Collection<String> names) throws RefusedException {
        List<String> others = new ArrayList<>(before);
        others.addAll(after);
        for (String name : names) {
            if (others.stream().anyMatch(line -> sets(line, name))) {
                throw new RefusedException(file + " has a line of its own that sets " + name
                        + ". Delete that line, because install stores this variable.");
            }
        }
    }

    private static boolean sets(String line, String name) {
        return Pattern.compile("\\s*(export +)?" + Pattern.quote(name) + "=").matcher(line).lookingAt();
    }

    private static String asBytes(String line) {
        return new String(line.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
