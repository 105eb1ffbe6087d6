// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.PostgresAdvice;
import io.github.backstop.description.archive.FileFailure;
import io.github.backstop.description.archive.Limits;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlFile;
import io.github.backstop.formats.text.InvisibleCharacters;
import io.github.backstop.formats.text.TextFileException;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a script for jboss-cli into the management model that it would leave on a new server. Nothing is run. */
final class CliScript {
    private static final TextFormat FORMAT = new TextFormat("a jboss-cli script", Limits.FILE_BYTES, 65_536, "#",
            false);
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Pattern CONTROL = Pattern.compile("(run-)?batch|else|end-if|try|catch|finally|end-try|connect"
            + "|(stop-)?embed.*|reload|echo|exit|quit");
    private static final Pattern FILE = Pattern.compile("--file=(\"[^\"]*\"|\\S+)");
    private static final Pattern PROFILE = Pattern.compile("/?profile=([^/:\\s]+)");
    private static final List<String> ADAPTERS = List.of("subsystem", "resource-adapters");

    private final WildFlyModel model = new WildFlyModel(true);
    private final Map<String, String> variables = new HashMap<>();
    private List<String> current = List.of();
    private String currentProfile = "";
    private String adapterProfile;
    /** Why the lines of the current block are not followed; empty if they are. */
    private String skipped = "";
    private int commands;

    private CliScript() { }

    static WildFlyModel read(Path file) throws UnreadableInputException {
        CliScript script = new CliScript();
        try (TextReader reader = TextReader.open(file, FORMAT)) {
            StringBuilder command = new StringBuilder();
            Source start = new Source(file.getFileName(), 1);
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                String text = InvisibleCharacters.strip(XmlFile.oneLine(line));
                start = command.isEmpty() ? new Source(file.getFileName(), reader.lineNumber()) : start;
                if (!text.startsWith("#")) {
                    command.append(text, 0, text.length() - (text.endsWith("\\") ? 1 : 0));
                    if (!text.endsWith("\\")) {
                        script.command(command.toString(), start);
                        command.setLength(0);
                    }
                }
            }
            script.command(command.toString(), start);
        } catch (IOException e) {
            throw new UnreadableInputException(e instanceof TextFileException ? e.getMessage() : file
                    + ": cannot be read: " + FileFailure.text(e));
        }
        return script.model;
    }

    private void command(String line, Source source) throws UnreadableInputException {
        String text = VARIABLE.matcher(line).replaceAll(found ->
                Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group())));
        Limits.checkCount(source.file(), text.length(), TextFormat.MIB, "characters in a command");
        String[] words = text.split("[ (]", 2);
        if (text.isEmpty()) {
            return;
        } else if (CONTROL.matcher(words[0]).matches()) {
            control(words[0], text, source);
            return;
        }
        Limits.checkCount(source.file(), ++commands, Limits.SCRIPT_COMMANDS, "commands");
        if (text.contains(PostgresAdvice.DRIVER_CLASS)) {
            model.problems.put(source, PostgresAdvice.TEXT);
        }
        if (!skipped.isEmpty()) {
            model.problems.put(source, "has a line that is not followed, because " + skipped);
        } else if (words[0].equals("if")) {
            if (!text.matches("if *\\( *outcome *[!=]= *\"?(success|failed)\"? *\\).*")) {
                model.problems.put(source, "has a condition that only a server can decide, so all its branches are "
                        + "read. Check the result");
            }
        } else if (words[0].equals("set") && text.contains("=")) {
            String[] pair = words[1].split("=", 2);
            variables.put(pair[0].strip(), pair[1].contains("`") ? "${" + pair[0].strip() + "}" : unquoted(pair[1]));
        } else if (words[0].matches("cd|cn") && words.length == 2) {
            currentProfile = profile(words[1].strip());
            current = address(words[1].strip(), source);
        } else if (words[0].matches("[./:].*|[\\w-]+=.*")) {
            operation(text, source);
        } else {
            model.others.putIfAbsent("the command " + words[0], source);
            if (text.contains("resource-adapter") || text.startsWith("$") || words[0].matches("for|discard-batch")) {
                model.problems.put(source, "has the command " + words[0] + ", which is not followed");
            }
            Pattern.compile("--jndi-name=(\\S+)").matcher(text).results()
                    .forEach(found -> model.otherJndiNames.add(unquoted(found.group(1))));
        }
    }

    private void control(String word, String text, Source source) {
        Matcher file = FILE.matcher(text);
        if (word.endsWith("batch") && file.find()) {
            model.otherScripts.add(unquoted(file.group(1)));
            model.problems.put(source, "runs the script " + unquoted(file.group(1)) + ", which is not followed. For "
                    + "another kind of server, put its lines in this one's place and migrate again");
        } else if (word.equals("else")) {
            model.problems.put(source, "has an else, and the lines of both branches are read. Check the result");
        } else if (word.matches("catch|finally|end-try")) {
            skipped = word.equals("catch") ? "it runs only if the try fails" : "";
        }
    }

    /** Returns the profile of a domain that a path lies in, or an empty string. */
    private String profile(String path) {
        Matcher profile = PROFILE.matcher(path);
        return profile.lookingAt() ? unquoted(profile.group(1)) : path.startsWith("/") ? "" : currentProfile;
    }

    private void operation(String text, Source source) throws UnreadableInputException {
        List<String> parts = split(text, ':', source);
        Matcher call = Pattern.compile("\\s*([\\w-]+)\\s*(?:\\((.*)\\))?\\s*(?:\\{.*})?\\s*;?")
                .matcher(parts.size() < 2 ? "" : text.substring(parts.get(0).length() + 1));
        if (!call.matches()) {
            throw new UnreadableInputException(source, "not an operation of the form /address:name(parameters)");
        }
        List<String> address = address(parts.get(0).strip(), source);
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String parameter : split(Objects.requireNonNullElse(call.group(2), ""), ',', source)) {
            String[] pair = parameter.split("=>?", 2);
            if (!parameter.isBlank()) {
                parameters.put(unquoted(pair[0]), pair.length == 1 ? "true" : unquoted(pair[1]));
            }
        }
        String profile = profile(parts.get(0).strip());
        if (adapterProfile == null && Collections.indexOfSubList(address, ADAPTERS) == 0) {
            adapterProfile = profile;
        }
        if (call.group(1).equals("add") && address.size() == 4 && Collections.indexOfSubList(address, ADAPTERS) == 0) {
            model.adapterLines.computeIfAbsent(address.get(3), name -> new HashSet<>()).add(source.line());
        }
        if (call.group(1).equals("composite")) {
            model.problems.put(source, "has a composite operation, whose steps are not followed");
            return;
        } else if (address.isEmpty()) {
            return; // such as :reload
        } else if (adapterProfile != null && !profile.isEmpty() && !profile.equals(adapterProfile)) {
            model.problems.put(source, "has a line that is not followed, because it is for the profile " + profile
                    + ". Migrate a copy of the script for each profile");
            return;
        } else if (address.size() > 2 && address.get(address.size() - 2).equals("system-property")) {
            model.groupProperty(address.get(address.size() - 1), address.get(address.size() - 3), source);
        } else if (Collections.indexOfSubList(address, ADAPTERS) != 0) {
            model.others.putIfAbsent(address.get(0).equals("subsystem") ? "/subsystem=" + address.get(1)
                    : "/" + address.get(0), source);
            model.otherJndiNames.add(parameters.getOrDefault("jndi-name", ""));
        }
        apply(call.group(1), address, parameters, source);
    }

    private void apply(String operation, List<String> address, Map<String, String> parameters, Source source) {
        String name = parameters.getOrDefault("name", "");
        switch (operation) {
            case "add" -> model.put(address, parameters, source);
            case "write-attribute" -> model.put(address, Map.of(name, parameters.getOrDefault("value", "")), source);
            case "undefine-attribute" -> model.put(address, Map.of(), source).attributes().remove(name);
            case "remove" -> model.remove(address);
            default -> {
                if (Collections.indexOfSubList(address, ADAPTERS) == 0
                        && !operation.matches("activate|(read|test)-.*")) {
                    model.problems.put(source, "has the operation " + operation + ", which is not carried over");
                }
            }
        }
    }

    private List<String> address(String path, Source source) throws UnreadableInputException {
        List<String> address = new ArrayList<>(path.startsWith("/") ? List.of() : current);
        for (String step : split(path, '/', source)) {
            String[] pair = step.split("=", 2);
            if (step.equals("..")) {
                address.subList(Math.max(0, address.size() - 2), address.size()).clear();
            } else if (pair.length == 2 && !pair[0].strip().equals("profile")) {
                address.addAll(List.of(pair[0].strip(), unquoted(pair[1])));
            } else if (pair.length == 1 && !step.matches("\\.?")) {
                throw new UnreadableInputException(source, "a step of the address is not of the form type=name");
            }
        }
        return List.copyOf(address);
    }

    /** Splits at a separator that is not escaped, quoted or within brackets. */
    private static List<String> split(String text, char separator, Source source) throws UnreadableInputException {
        List<String> parts = new ArrayList<>();
        int start = 0;
        int depth = 0;
        boolean quoted = false;
        boolean escaped = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (escaped || c == '\\') {
                escaped = !escaped;
            } else if (quoted || c == '"') {
                quoted = quoted != (c == '"');
            } else if (c == separator && depth == 0) {
                parts.add(text.substring(start, i));
                start = i + 1;
            } else {
                depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
            }
        }
        if (quoted || depth != 0) {
            throw new UnreadableInputException(source, "a quote or a bracket is not closed. End a line that continues "
                    + "with a backslash");
        }
        parts.add(text.substring(start));
        return parts;
    }

    private static String unquoted(String word) {
        return word.strip().replaceFirst("^(?:expression )?\"(.*)\"$", "$1").replaceAll("\\\\(.)", "$1");
    }
}
