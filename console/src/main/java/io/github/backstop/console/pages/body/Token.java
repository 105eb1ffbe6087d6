// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.body;

/** @param style a CSS class; empty for punctuation and white space */
public record Token(String style, String text) {

    /** Deeper levels are not indented further, or a body of brackets would grow with the square of its length. */
    private static final int MAX_INDENT = 16;

    static Token plain(String text) {
        return new Token("", text);
    }

    static Token newLine(int depth) {
        return plain("\n" + "  ".repeat(Math.max(0, Math.min(depth, MAX_INDENT))));
    }
}
