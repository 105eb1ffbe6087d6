// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

import io.github.backstop.common.privacy.Quoting;
import java.io.Serializable;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A text in the terms of each {@link Audience}. A refusal that names a parameter or an option must be one. */
public record Wording(String program, String command, String page) implements Serializable {

    /** An exception whose message is the wording for a program, which the log has too. */
    public interface Refusal {
        Wording wording();
    }

    /** The command carries these in an operand, or in one of several options. */
    private static final Map<String, String> NO_ONE_OPTION = Map.of("id", "the id", "messageId", "the message id",
            "body", "the body option", "scope", "the scope");
    /** The fields whose label is not the parameter's name in words. */
    private static final Map<String, String> LABELS = Map.of("most", "Message limit", "perSecond",
            "Messages per second", "target", "Target queue", "origin", "Port that gets the messages of unknown origin",
            "body", "Body text", "to", "Before", "queue", "On queue", "place", "Kind", "format", "File format");

    /** Returns a parameter of the API as its name, as the command's option, and as the label of its field. */
    public static Wording parameter(String name) {
        String words = name.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
        String label = words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
        return new Wording(name, NO_ONE_OPTION.getOrDefault(name, "--" + words.replace(' ', '-')),
                '"' + LABELS.getOrDefault(name, label) + '"');
    }

    /** Formats a text for each audience. Only values that are wordings differ, so a user's text stays as it is. */
    public static Wording of(String template, Object... values) {
        return new Wording(format(Audience.PROGRAM, template, values), format(Audience.COMMAND, template, values),
                format(Audience.PAGE, template, values));
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency
    private static String format(Audience audience, String template, Object... values) {
        return String.format(Locale.ROOT, template, Stream.of(values)
                .map(value -> value instanceof Wording wording ? wording.to(audience) : value).toArray()).strip();
    }

    /** Returns any exception's message, in the audience's terms if it has them. */
    public static String message(RuntimeException failure, Audience audience, boolean operator) {
        if (failure instanceof Refusal refusal) {
            return refusal.wording().to(audience);
        }
        return failure instanceof Quoting quoting ? quoting.sentence().shownTo(operator) : failure.getMessage();
    }

    public String to(Audience audience) {
        return switch (audience) {
            case PROGRAM -> program;
            case COMMAND -> command;
            case PAGE -> page;
        };
    }
}
