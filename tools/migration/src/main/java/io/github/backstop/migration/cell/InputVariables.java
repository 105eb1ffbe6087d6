// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.archive.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides what becomes of each expression of a Liberty or WildFly input on another server. It stays a variable, or
 * its value is taken where the migration must know it. Either is reported, with the place that the value came from.
 */
final class InputVariables {
    /** The attributes that name something, or that the plan must read to choose or compute a setting. */
    private static final Pattern NEEDS_VALUE = Pattern.compile("id|jndi-?[nN]ame|\\w+(Ref|Lookup)|autoStart|useJNDI"
            + "|destinationType|transportType|max(?!BatchSize).*|(reconnection|startup)Retry.*|subscriptionDurability"
            + "|acknowledgeMode|shareConvAllowed|cloneSupport|wildcardFormat|targetClientMatching|brokerVersion"
            + "|providerVersion|\\w+(Interval|Timeout)|resourceAdapter|transactionSupport");
    /** What secrets.env can hold for a shell and for Liberty alike. */
    private static final Pattern PLAIN = Pattern.compile("[\\w./:,-]*");
    private static final String FIXED = ". The new files no longer follow that variable. Check the value for each "
            + "environment";
    private static final int DEEPEST = 20;
    private static final int LONGEST = 32_768;

    /**
     * What the old server's files say of an expression.
     *
     * @param key           the same for all expressions that read one value
     * @param name          for the new server's environment
     * @param value         empty if it is unknown; it may have further expressions
     * @param place         of the value, such as "from jvm.options"
     * @param fixed         whether the environment cannot change the value
     * @param ownExpression see {@link Origin.Variable}
     */
    record Definition(String key, String name, String value, String place, boolean fixed, String ownExpression) {

        static Definition secret(String key, String name) {
            return new Definition(key, name, "", "", false, "");
        }
    }

    /** A variable that stays one, with the places of its values. Several expressions can give it several defaults. */
    private record Kept(String name, String shown, String ownExpression, Source source, Map<String, String> places) { }

    private final Function<String, Definition> definitions;
    private final String notRead;
    private final Map<String, Kept> kept = new LinkedHashMap<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, Integer> suffixes = new HashMap<>();
    private final Set<String> secrets = new HashSet<>();
    private final Map<String, Optional<String>> values = new HashMap<>();
    private final Map<String, String> inlined = new HashMap<>();
    private final Set<Origin.Note> taken = new LinkedHashSet<>();

    /**
     * @param definitions by the text between the braces
     * @param notRead     where else the old server looks for a value
     */
    InputVariables(Function<String, Definition> definitions, String notRead) {
        this.definitions = definitions;
        this.notRead = notRead;
    }

    /** Returns an attribute's value as it may be reported and written, with each variable as <code>${NAME}</code>. */
    String attribute(String name, String text, Source at) {
        if (Secrets.isSecret(name, text) || (name.equals("arbitraryProperties") && Secrets.isSecret(text, ""))) {
            return secret(text.strip(), at);
        }
        return (NEEDS_VALUE.matcher(name).matches() ? take(name, text, at) : keep(text, at, 0)).strip();
    }

    private String secret(String text, Source at) {
        List<String> bodies = new ArrayList<>();
        String rest = replace(text, body -> {
            bodies.add(body);
            secrets.add(definitions.apply(body).key());
            return "";
        });
        // a password that a file has is not copied, and gets a variable that is named after its user
        return text.isEmpty() ? "" : bodies.size() == 1 && rest.isEmpty() && !definitions.apply(bodies.get(0)).fixed()
                ? variable(definitions.apply(bodies.get(0)), text, at) : Secrets.HIDDEN;
    }

    /** Returns a variable for a password that the input has as text. */
    String newSecret(String owner, Source at) {
        return "${" + kept.computeIfAbsent("secret " + owner, key -> new Kept(
                claim(EnvironmentVariable.nameFor("MQ_" + owner + "_PASSWORD")), "", "", at, Map.of())).name() + "}";
    }

    /** Returns the text with its values, and reports them. A variable without a known value stays. */
    String take(String what, String text, Source at) {
        return replace(text, body -> {
            Definition definition = definitions.apply(body);
            Optional<String> value = valueOf(body, 0).filter(known -> !isSecret(definition));
            value.ifPresent(known -> taken.add(note(at, "has ${" + body + "} in " + what + ", which the migration must "
                    + "know. It takes " + known + ", " + definition.place() + unread(definition.fixed()) + FIXED)));
            return value.orElseGet(() -> variable(definition, "${" + body + "}", at));
        });
    }

    private String keep(String text, Source at, int depth) {
        return replace(text, body -> {
            Definition definition = definitions.apply(body);
            if (!definition.fixed() || PLAIN.matcher(definition.value()).matches() || isSecret(definition)
                    || depth > DEEPEST) {
                return variable(definition, "${" + body + "}", at);
            }
            if (inlined.putIfAbsent(body, "${" + body + "}") == null) { // what a circular reference finds
                inlined.put(body, keep(definition.value(), at, depth + 1));
                taken.add(note(at, "has ${" + body + "}, whose value secrets.env cannot hold. It is replaced by "
                        + definition.value() + ", " + definition.place() + FIXED));
            }
            return inlined.get(body);
        });
    }

    private String variable(Definition definition, String expression, Source at) {
        Kept variable = kept.computeIfAbsent(definition.key(), key -> {
            String name = claim(definition.name());
            return new Kept(name, expression, name.equals(definition.name()) ? definition.ownExpression() : "", at,
                    new LinkedHashMap<>());
        });
        if (isSecret(definition)) {
            secrets.add(definition.key());
        } else if (!definition.value().isEmpty()) {
            variable.places().putIfAbsent(value(definition.value(), 0).orElse(definition.value()), definition.place());
        }
        return "${" + variable.name() + "}";
    }

    private static boolean isSecret(Definition definition) {
        return Secrets.isSecret(definition.key(), definition.value());
    }

    /** Returns a name that no other variable has. */
    String claim(String wanted) {
        String name = wanted;
        while (!names.add(name)) {
            name = wanted + "_" + (suffixes.merge(wanted, 1, Integer::sum) + 1);
        }
        return name;
    }

    /** Returns the text with the values that are known, for a decision that is not written anywhere. */
    String peek(String text) {
        return replace(text, body -> valueOf(body, 0).orElse("${" + body + "}"));
    }

    /** Call it when a definition has changed. */
    void forgetValues() {
        values.clear();
    }

    private Optional<String> value(String text, int depth) {
        return Optional.of(replace(text, body -> valueOf(body, depth).orElse("${}")))
                .filter(result -> !result.contains("${"));
    }

    private Optional<String> valueOf(String body, int depth) {
        if (depth <= DEEPEST && values.putIfAbsent(body, Optional.empty()) == null) { // ends a circular reference
            Definition definition = definitions.apply(body);
            values.put(body, definition.place().isEmpty() || isSecret(definition) ? Optional.empty()
                    : value(definition.value(), depth + 1));
        }
        return values.getOrDefault(body, Optional.empty());
    }

    /** Replaces the outermost expressions. A text that would grow too long stays as it is. */
    static String replace(String text, UnaryOperator<String> expression) {
        StringBuilder result = new StringBuilder();
        int end = 0;
        int start = 0;
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.startsWith("${", i) && depth++ == 0) {
                start = i;
            } else if (text.charAt(i) == '}' && depth > 0 && --depth == 0) {
                result.append(text, end, start).append(expression.apply(text.substring(start + 2, i)));
                end = i + 1;
                if (result.length() > LONGEST) {
                    return text;
                }
            }
        }
        return result.append(text, end, text.length()).toString();
    }

    Map<String, Origin.Variable> variables() {
        Map<String, Origin.Variable> all = new LinkedHashMap<>();
        kept.forEach((key, variable) -> {
            boolean secret = secrets.contains(key);
            boolean known = !secret && variable.places().size() == 1;
            all.put(variable.name(), new Origin.Variable("a variable of " + variable.source(),
                    known ? variable.places().keySet().iterator().next() : "", secret ? "" : variable.ownExpression()));
        });
        return all;
    }

    List<Origin.Note> notes() {
        List<Origin.Note> notes = new ArrayList<>(taken);
        kept.forEach((key, variable) -> {
            if (!secrets.contains(key) && !variable.shown().isEmpty()) {
                notes.add(note(variable.source(), "has " + variable.shown() + ", which is " + variable.name()
                        + " in secrets.env. " + describe(variable.places())).withBrief(step(variable)));
            }
        });
        return notes;
    }

    private String describe(Map<String, String> places) {
        if (places.isEmpty()) {
            return "No file that was read has its value. Fill it in";
        }
        return isFilledIn(places) ? "It is filled in with " + found(places) + ". Set it for each environment"
                + unread(false) : "Fill it in. It was " + found(places) + unread(false);
    }

    /** Variables whose values come from one place get the same words, so that the report can join them. */
    private static String step(Kept variable) {
        Map<String, String> places = variable.places();
        if (!isFilledIn(places)) {
            return "fill in variable " + variable.name() + " in secrets.env"
                    + (places.isEmpty() ? "" : ". It was " + found(places));
        }
        Map.Entry<String, String> only = places.entrySet().iterator().next();
        return "check variable " + variable.name() + "=" + only.getKey() + " in secrets.env, " + only.getValue();
    }

    private static boolean isFilledIn(Map<String, String> places) {
        return places.size() == 1 && PLAIN.matcher(places.keySet().iterator().next()).matches();
    }

    private static String found(Map<String, String> places) {
        return places.entrySet().stream().map(one -> one.getKey() + ", " + one.getValue())
                .collect(Collectors.joining(" and "));
    }

    private String unread(boolean fixed) {
        return fixed ? "" : ". " + Sentences.capital(notRead) + " were not read";
    }

    private static Origin.Note note(Source at, String text) {
        return new Origin.Note(at.file(), at.line(), text, Origin.Subject.VARIABLE);
    }
}
