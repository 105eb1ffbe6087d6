// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.ChildProcess;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs one command at a time, because {@code multimode} ends with exit code 0 after a failure. */
record Asadmin(Path program, String host, int port, Map<String, String> environment) {

    Asadmin {
        environment = new HashMap<>(environment);
        environment.remove("AS_ADMIN_TARGET");
    }

    /** Returns the words of a command. */
    static List<String> command(List<String> options, String operand) {
        List<String> words = new ArrayList<>(options);
        if (operand.startsWith("-")) {
            words.add("--");
        }
        words.add(operand);
        return words;
    }

    /** Returns one whose commands lack these variables. */
    Asadmin without(Set<String> variables) {
        Map<String, String> rest = new HashMap<>(environment);
        rest.keySet().removeAll(variables);
        return new Asadmin(program, host, port, rest);
    }

    /** Returns the output of a command that has succeeded. */
    String call(List<String> words) throws IOException, InterruptedException, RefusedException {
        return attempt(words, "").orRefuse("Payara refuses " + words.get(0));
    }

    ChildProcess.Result attempt(List<String> words, String passwords) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(program.toString()));
        all.addAll(options());
        if (!passwords.isEmpty()) {
            all.addAll(List.of("--passwordfile", "-"));
        }
        all.addAll(words);
        return ChildProcess.run(all, environment, Path.of("").toAbsolutePath(), passwords);
    }

    private List<String> options() {
        return List.of("--terse=true", "--interactive=false", "--echo=false", "--host", host, "--port",
                String.valueOf(port));
    }

    /** Returns whether a call still runs, such as a start that has outlived a killed installation. */
    boolean isBusy() {
        String options = String.join(" ", options()) + " ";
        return ProcessHandle.allProcesses().map(process -> process.info().commandLine().orElse(""))
                .anyMatch(line -> line.contains(program.getParent() + "/") && line.contains(options));
    }

    /**
     * Passes a password on the standard input, where no process list shows it.
     *
     * @param key as in asadmin's password file
     */
    void call(List<String> words, String key, String password)
            throws IOException, InterruptedException, RefusedException {
        // asadmin reads Java properties, in which Unicode escapes protect every character.
        attempt(words, login() + "\n\n" + key + "=" + password.chars().mapToObj(Asadmin::escaped)
                .collect(Collectors.joining()) + "\n").orRefuse("Payara refuses " + String.join(" ", words));
    }

    /** Returns the user's own password file, which the standard input replaces. */
    private String login() throws IOException {
        String file = environment.getOrDefault("AS_ADMIN_PASSWORDFILE", "");
        return file.isEmpty() ? "" : Files.readString(Path.of(file), StandardCharsets.ISO_8859_1).chars()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : escaped(c)).collect(Collectors.joining());
    }

    private static String escaped(int character) {
        return "\\u%04x".formatted(character);
    }

    /** The environment can hold secrets. */
    @Override
    public String toString() {
        return program.toString();
    }
}
