// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.ChildProcess;
import io.github.backstop.description.server.PrivateFiles;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.platform.CommandWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The domain's backstop.env, for the variables that stand where no alias can. asadmin loads it through asenv.conf. */
final class EnvironmentFile {
    private static final Pattern EXPORT = Pattern.compile("export (\\w+)=.*", Pattern.DOTALL);
    private static final Pattern LOADER = Pattern.compile("\\[ ! -r '(.*/backstop\\.env)' ] \\|\\| \\. .*");

    private final Domain domain;
    private final Path file;
    private final Path asenv;
    private final List<String> otherLines = new ArrayList<>();
    private final Map<String, String> exports = new TreeMap<>();

    EnvironmentFile(Domain domain) throws IOException {
        this.domain = domain;
        file = domain.config("backstop.env");
        asenv = domain.installation().resolve("config/asenv.conf");
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            Matcher export = EXPORT.matcher(line);
            if (export.matches()) {
                exports.put(export.group(1), line);
            } else {
                otherLines.add(line);
            }
        }
    }

    Set<String> names() {
        return exports.keySet();
    }

    /** All domains of an installation load its asenv.conf, so two of them could get each other's addresses. */
    void checkLoader() throws IOException, RefusedException {
        for (Path loaded : loadedFiles()) {
            if (Files.exists(loaded) && !isThisFile(loaded)) {
                throw new RefusedException(asenv + " loads the variables of another domain. Use another installation "
                        + "of Payara, or delete that line.");
            }
        }
        if (!isLoaded() && !Files.isWritable(asenv)) {
            throw new RefusedException(asenv + " cannot be written. Add this line to it: " + loader());
        }
    }

    /** Returns whether the server needs a restart to get these values. */
    boolean store(Map<String, String> values) throws IOException {
        Map<String, String> before = new TreeMap<>(exports);
        values.forEach((name, value) -> exports.put(name, CommandWords.export(name, value)));
        boolean changed = !exports.equals(before);
        if (changed) {
            List<String> lines = new ArrayList<>(exports.values());
            lines.addAll(otherLines);
            PrivateFiles.write(file, String.join("\n", lines) + "\n");
        }
        if (exports.isEmpty() || isLoaded()) {
            return changed;
        }
        Files.writeString(asenv, "\n" + loader() + "\n", StandardOpenOption.APPEND);
        return true;
    }

    /** Returns those of the variables that a server would lack if asadmin started it now. */
    List<String> lacking(Collection<String> variables) throws IOException, InterruptedException, RefusedException {
        if (variables.isEmpty()) {
            return List.of();
        }
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", ". \"$0\" > /dev/null 2>&1; "
                + "for name; do printenv \"$name\" > /dev/null || echo \"$name\"; done", asenv.toString()));
        words.addAll(variables);
        return ChildProcess.run(words, domain.asadmin().environment(), domain.directory())
                .orRefuse(asenv + " cannot be loaded").lines().toList();
    }

    private boolean isLoaded() throws IOException {
        return loadedFiles().stream().anyMatch(this::isThisFile);
    }

    private boolean isThisFile(Path loaded) {
        try {
            return Files.isSameFile(loaded.getParent(), file.getParent());
        } catch (IOException gone) {
            return false;
        }
    }

    private List<Path> loadedFiles() throws IOException {
        return new String(Files.readAllBytes(asenv), StandardCharsets.UTF_8).lines().map(LOADER::matcher)
                .filter(Matcher::matches).map(line -> Path.of(CommandWords.unescaped(line.group(1)))).toList();
    }

    private String loader() {
        return "[ ! -r %1$s ] || . %1$s".formatted(CommandWords.quoted(file.toString()));
    }
}
