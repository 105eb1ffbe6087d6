// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import java.util.regex.Pattern;

/** GlassFish refuses any path that has a colon, so a path may have an IBM MQ message id without its prefix. */
final class MessageIds {
    private static final Pattern BARE = Pattern.compile("\\p{XDigit}{48}(-\\p{XDigit}{12})?");

    private MessageIds() { }

    static String of(String segment) {
        return BARE.matcher(segment).matches() ? "ID:" + segment : segment;
    }
}
