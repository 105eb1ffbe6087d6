// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What kind of input was read, and what it has besides messaging resources.
 *
 * @param namespace what to write for, unless the user chooses
 * @param notes     what the reader could not carry over
 * @param keptNames JNDI names of other resources, which only the same kind of server still has
 * @param liberty   the rest of Liberty's configuration
 * @param variables those of the input that stay variables, by their names in the new server's environment
 * @param runtimes  by the path of each server
 * @param isIbmAdapter whether the input is for IBM's resource adapter, whose names and defaults are not WebSphere's
 */
public record Origin(Type type, Namespace namespace, List<Note> notes, Set<String> keptNames, Liberty liberty,
                     Map<String, Variable> variables, Map<String, ServerRuntime> runtimes, boolean isIbmAdapter) {

    public static final Origin CELL = ofCell(Map.of());

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

    /** The kinds of input. An archive alone is taken to come from WebSphere, unless it names IBM's adapter. */
    public enum Type {
        CELL, ARCHIVE, LIBERTY, WILDFLY;

        public boolean mayBeJBoss() {
            return this == ARCHIVE || this == WILDFLY;
        }
    }

    /**
     * A remark about a line of the input.
     *
     * @param brief a whole sentence that stands for it in report.txt
     */
    public record Note(Path file, int line, String text, Subject subject, Optional<String> brief) {

        public Note(Path file, int line, String text, Subject subject) {
            this(file, line, text, subject, Optional.empty());
        }

        public Note(Path file, int line, String text) {
            this(file, line, text, Subject.INPUT);
        }

        public Note withBrief(String sentence) {
            return new Note(file, line, text, subject, Optional.of(sentence));
        }
    }

    /** What a note is about, which decides its message id. */
    public enum Subject { INPUT, VARIABLE, TIMEOUT, SERVER_SETTING }

    /** An element of Liberty's configuration. */
    public record ConfigElement(String name, Map<String, String> attributes, String text,
                                List<ConfigElement> children) { }

    /**
     * What Liberty's configuration has besides IBM's adapter.
     *
     * @param elements without passwords
     * @param secrets  descriptions of the environment variables that stand for those passwords, by name
     * @param ids      of the factories and destinations, by JNDI name
     */
    public record Liberty(List<String> features, List<ConfigElement> elements, Map<String, String> secrets,
                          Map<String, String> ids) {

        public static final Liberty NONE = new Liberty(List.of(), List.of(), Map.of(), Map.of());
    }

    /**
     * A variable of the input. Readers spell it <code>${NAME}</code>.
     *
     * @param value         on the old server, as far as its files tell; empty if it is unknown or secret
     * @param ownExpression for the same kind of server, which then finds the value as before; may be empty
     */
    public record Variable(String description, String value, String ownExpression) { }

    public static Origin ofCell(Map<String, ServerRuntime> runtimes) {
        return new Origin(Type.CELL, Namespace.JAKARTA, List.of(), Set.of(), Liberty.NONE, Map.of(), runtimes,
                false);
    }

    public ServerRuntime runtime(String server) {
        return runtimes.getOrDefault(server, ServerRuntime.NONE);
    }

    /** Returns whether a text has an expression that is not one of the input's variables. */
    public boolean isUnresolved(String text) {
        return spell(text, UnaryOperator.identity(), name -> "").contains("${");
    }

    /** Rewrites a text: the input's variables by their names, and the rest as literal text. */
    public String spell(String text, UnaryOperator<String> literal, UnaryOperator<String> variable) {
        StringBuilder result = new StringBuilder();
        int end = 0;
        for (Matcher found = VARIABLE.matcher(text); found.find();) {
            if (variables.containsKey(found.group(1))) {
                result.append(literal.apply(text.substring(end, found.start()))).append(variable.apply(found.group(1)));
                end = found.end();
            }
        }
        return result.append(literal.apply(text.substring(end))).toString();
    }

    /** Returns whether a bean's value gives way to its factory's variable. A cell's beans keep their texts. */
    public boolean needsFactorysVariable(String value) {
        return type != Type.CELL && isUnresolved(value);
    }

    /** Returns the servers that lack a resource which the migration does not create. */
    public Set<TargetServer> lacking(String jndiName) {
        return keptNames.contains(jndiName) ? others() : TargetServer.ALL;
    }

    /** Returns the servers of another kind than the input's. */
    public Set<TargetServer> others() {
        return switch (type) {
            case LIBERTY -> TargetServer.LIBERTY.others();
            case WILDFLY -> TargetServer.WILDFLY.others();
            case CELL, ARCHIVE -> TargetServer.ALL;
        };
    }
}
