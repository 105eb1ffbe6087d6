// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names objects, values and changes for the user. Somebody may have typed a password into the server's console. */
final class Wording {
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)(passw(or)?d|pwd|passphrase|secret|token|credential|webhook)(?!file)");
    private static final Pattern SECRET_INSIDE = Pattern.compile("(?i)(passw(or)?d|pwd|secret|token)=|://[^/@]*:.*@"
            + "|:\\w+/[^/@]+@");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[\\w.=-]+}");
    private static final Pattern PLAIN_IN_YAML = Pattern.compile("-?[\\w$][\\w${}./()=+-]*(:[\\w./-]+)*");

    private Wording() { }

    static String label(ServerObject object) {
        return object.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + name(object);
    }

    /** Returns the name by which the file knows the object. */
    static String name(ServerObject object) {
        return object.kind() == Kind.PORT ? object.properties().getOrDefault(ServerObject.PORT_NAME, object.name())
                : object.name();
    }

    static boolean namesSecret(String name) {
        return SECRET_NAME.matcher(name).find();
    }

    /** @param fromFile the file's form of the same object. What stands in place of its variable is a secret. */
    static boolean holdsSecret(ServerObject object, String property, ServerObject fromFile) {
        String value = object.property(property);
        if (value.isEmpty() || REFERENCE.matcher(value).matches()) {
            return false;
        }
        if (object.secret().contains(property) || fromFile.secret().contains(property)) {
            return true;
        }
        boolean replacesVariable = fromFile.property(property).contains("${")
                && !value.equals(fromFile.property(property));
        boolean named = namesSecret(object.kind() == Kind.SETTING ? object.name() + property : property);
        return replacesVariable || named || SECRET_INSIDE.matcher(value).find();
    }

    /** Returns the property as a line of the file. */
    static String line(ServerObject object, String property, ServerObject fromFile) {
        if (!object.properties().containsKey(property)) {
            return "no " + property;
        }
        if (holdsSecret(object, property, fromFile)) {
            return property + ": ***";
        }
        String value = object.property(property);
        return property + ": " + (PLAIN_IN_YAML.matcher(value).matches() ? value
                : "'" + value.replace("'", "''") + "'");
    }

    static List<String> lines(Change change, String interrupts) {
        String verb = change.isAddition() ? "Add " : change.isRemoval() ? "Remove " : "Change ";
        ServerObject object = change.object();
        List<String> lines = new ArrayList<>(List.of(verb + label(object) + interrupts));
        if (change.isAddition() || change.isRemoval()) {
            return lines;
        }
        for (String property : change.properties()) {
            lines.add("    " + line(object, property, object) + "    (was "
                    + line(change.before().orElseThrow(), property, object) + ")");
        }
        if (change.filesChanged()) {
            lines.add("    a new " + object.files().stream().map(file -> file.getFileName().toString())
                    .collect(Collectors.joining(" or ")));
        }
        return lines;
    }

    static String effect(Interruption interruption) {
        return switch (interruption) {
            case NOTHING -> "interrupts nothing";
            case PORT -> "interrupts this port";
            case APPLICATION -> "interrupts its application";
            case ALL_PORTS -> "interrupts all ports";
            case RESTART -> "restarts the server";
        };
    }
}
