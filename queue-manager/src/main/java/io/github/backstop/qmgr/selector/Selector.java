// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.selector;

import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * A compiled message selector (Jakarta Messaging 3.1, 3.8.1.1). Unknown is not a match: three-valued logic.
 * Matching takes time linear in the selector and, for LIKE, in pattern times value; a selector from a client can
 * therefore not block the queue manager. Immutable and thread-safe.
 */
public final class Selector {

    /** The only descriptor field that a selector can name in IBM's dotted form. */
    public static final String BACKOUT_COUNT = "Root.MQMD.BackoutCount";

    /** MQ_SELECTOR_LENGTH in characters: a longer string is not to be parsed, but refused with 2519. */
    public static final int LONGEST = 10_240;

    private final String text;
    private final Predicate<PropertySource> condition;

    private Selector(String text, Predicate<PropertySource> condition) {
        this.text = text;
        this.condition = condition;
    }

    /** @throws SelectorException when the text is not a selector, or is nested deeper than 200 levels */
    public static Selector parse(String text) {
        Expression expression = new Parser(text).parse();
        return new Selector(text, message -> Boolean.TRUE.equals(expression.evaluate(message)));
    }

    /** Returns a selector that reads the property {@code meaning} wherever this one names {@code synonym}. */
    public Selector withSynonym(String synonym, String meaning) {
        return new Selector(text, message -> matches(name -> message.value(name.equals(synonym) ? meaning : name)));
    }

    /** Returns a selector for which every message has that value, which may be null, under that name. */
    public Selector withValue(String identifier, Object value) {
        return new Selector(text, message -> matches(name -> name.equals(identifier) ? value : message.value(name)));
    }

    /** Returns whether it has these words or symbols in a row, outside its strings. */
    public boolean contains(String... words) {
        return Collections.indexOfSubList(new Lexer(text).tokens().stream()
                .map(token -> token.kind() == Token.Kind.STRING ? "" : token.text()).toList(), List.of(words)) >= 0;
    }

    public boolean matches(PropertySource message) {
        return condition.test(message);
    }

    @Override
    public String toString() {
        return text;
    }
}
