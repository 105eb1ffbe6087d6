// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.file.SecretsFile;
import io.github.backstop.description.model.Console;
import io.github.backstop.description.model.Variables;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The values that a server stores apart from its configuration: all of secrets.env, and the operator's password. */
public final class Secrets {
    public static final Secrets NONE = new Secrets(Map.of());

    /** A shorter value, such as a user's name or a port, would hide words that the user must read. */
    private static final int SHORTEST_HIDDEN = 8;

    private final Map<String, String> variables;

    Secrets(Map<String, String> variables) {
        this.variables = variables;
    }

    public static Secrets of(DescriptionFile file, Map<String, String> environment)
            throws IOException, RefusedException {
        Console console = file.description().console().orElseThrow(() -> new RefusedException(file.problem(
                "install watches the ports in Backstop's console, so add the section console", "console").toString()));
        Map<String, String> variables = new TreeMap<>(file.secrets(environment));
        String password = Variables.replace(console.operatorPassword(), variables::get);
        variables.compute(Work.OPERATOR_PASSWORD, (name, unused) ->
                console.operatorPassword().isEmpty() ? null : password);
        return new Secrets(variables);
    }

    /** Lets only its owner read secrets.env. Returns a warning if that fails. */
    public static Optional<String> makePrivate(DescriptionFile description) {
        Path file = description.resolve(SecretsFile.NAME);
        try {
            Set<PosixFilePermission> permissions = Files.exists(file) ? Files.getPosixFilePermissions(file)
                    : new HashSet<>();
            if (permissions.retainAll(PosixFilePermissions.fromString("rwx------"))) {
                Files.setPosixFilePermissions(file, permissions);
            }
            return Optional.empty();
        } catch (IOException notOwnOrReadOnly) {
            return Optional.of("Warning: not only its owner can read " + file + ", which holds passwords.");
        }
    }

    public Map<String, String> variables() {
        return variables;
    }

    /** Returns an empty text if the file gives the console no user. */
    public String operatorPassword() {
        return variables.getOrDefault(Work.OPERATOR_PASSWORD, "");
    }

    public List<String> warnings() {
        return variables.keySet().stream().filter(name -> variables.get(name).chars().anyMatch(c -> c > 127))
                .map(name -> "Warning: " + name + " is not ASCII. Start the server with a UTF-8 locale, such as "
                        + "LANG=C.UTF-8, or Java reads another value.").toList();
    }

    /** Replaces each value by its variable, because a server may quote one in its refusal. */
    public String hiddenIn(String text) {
        Map<String, String> names = new TreeMap<>(Comparator.comparingInt(String::length).reversed()
                .thenComparing(Comparator.naturalOrder()));
        variables.forEach((name, value) -> {
            if (value.length() >= SHORTEST_HIDDEN || (!value.isBlank() && Wording.namesSecret(name))) {
                names.put(value, name);
            }
        });
        return names.isEmpty() ? text : Pattern.compile(names.keySet().stream().map(Pattern::quote)
                .collect(Collectors.joining("|"))).matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(Variables.reference(names.get(found.group()))));
    }

    String replacedIn(String text) {
        return Variables.replace(text, name -> variables.getOrDefault(name, Variables.reference(name)));
    }
}
