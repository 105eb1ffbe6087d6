// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.description.model.Variables;
import io.github.backstop.description.rules.AdapterVerdict;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** One value of the file, and the rules that it must keep by itself. */
record GivenValue(String key, int line, Shape.Value shape, String text) {
    private static final Pattern SECRET_KEY = Pattern.compile("(?i).*(password|passwd|passphrase|secret)");
    private static final Pattern SECRET_IN_TEXT = Pattern.compile("(?i)(password|passwd|pwd)=(?!['\"]?\\$\\{)[^;&\\s]"
            + "|://[^/:@\\s]{0,256}+:(?!\\$\\{)[^/@\\s]{1,256}+@");
    private static final Pattern HOLDS_LOGINS = Pattern.compile("(?i).*(url|properties)");

    boolean hasVariable() {
        return !Variables.in(text).isEmpty();
    }

    /** Returns what is wrong with it. */
    Optional<String> problem() {
        if (shape.content() == Shape.Content.TEXT && text.contains("${")) {
            return Optional.of(key + " cannot have a variable. Write its value");
        }
        if (Variables.replace(text, name -> "").contains("${")) {
            return Optional.of(key + " has ${ without a variable's name. Write ${NAME}, with letters, digits and _"
                    + (shape.content() == Shape.Content.ENTRY ? ", or $${ for the text ${" : ""));
        }
        if (shape.content() != Shape.Content.TEXT && holdsSecret()) {
            return Optional.of(key + " holds a password. Write ${NAME} in its place, and NAME='...' into secrets.env");
        }
        if (shape.content() != Shape.Content.TEXT) {
            return AdapterVerdict.ofValue(shape.definition(), text).map(refusal -> key + "=" + refusal.value()
                    + " is invalid. The adapter " + refusal.reason());
        }
        return isAllowed(shape.definition()) ? Optional.empty()
                : Optional.of(key + "=" + text + " is invalid; expected " + shape.definition().allowed().text());
    }

    /** Compares the text as it stands, because nothing strips it later. */
    private <T> boolean isAllowed(PropertyDefinition<T> definition) {
        return definition.allowed().contains(definition.type().cast(text));
    }

    private boolean holdsSecret() {
        if (SECRET_KEY.matcher(key).matches()) {
            return Variables.whole(text).isEmpty() && !text.matches("true|false|");
        }
        return HOLDS_LOGINS.matcher(key).matches() && SECRET_IN_TEXT.matcher(text).find();
    }

    /** Returns what is wrong with it once its variables are filled in, without showing their values. */
    Optional<String> problemWith(Map<String, String> variables) {
        return AdapterVerdict.ofValue(shape.definition(), Variables.replace(text, variables::get))
                .map(refusal -> key + " is invalid with the value of " + String.join(" and ", Variables.in(text))
                        + "; expected " + shape.definition().allowed().text());
    }
}
