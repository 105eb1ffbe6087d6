// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.ContentFilter;
import java.util.Map;
import java.util.stream.Stream;

/** Applies a filter to a message of IBM MQ. */
final class FilterMatch {

    private FilterMatch() {
    }

    static boolean matches(ContentFilter filter, BrowsedMessage message) {
        return (filter.property().isEmpty() || PropertySearch.matches(message, filter.property()))
                && (filter.body().isEmpty() || BodySearch.contains(message, filter.body()))
                && (filter.text().isEmpty() || inFields(filter.text(), message)
                        || (filter.textInBody() && BodySearch.contains(message, filter.text())));
    }

    /** For a message of which only the start was read. False leaves the answer open. */
    static boolean matchesWithoutBody(ContentFilter filter, BrowsedMessage start) {
        return filter.body().isEmpty()
                && matches(new ContentFilter(filter.property(), "", filter.text(), false), start);
    }

    /** Returns whether a text in a CCSID that Java lacks might match, although no guess at its code page did. */
    static boolean mightMatchUndecoded(ContentFilter filter, BrowsedMessage message) {
        if (!filter.readsBodies() || !message.isText() || message.charset().isPresent()) {
            return false;
        }
        return matches(new ContentFilter(filter.property(), "", filter.textInBody() ? "" : filter.text(), false),
                message);
    }

    private static boolean inFields(String text, BrowsedMessage message) {
        String wanted = BodySearch.fold(text);
        Stream<String> values = message.properties().entrySet().stream()
                .filter(entry -> !entry.getKey().startsWith("jms.") && !entry.getKey().startsWith("mcd."))
                .map(Map.Entry::getValue);
        return IdSearch.matches(message.name().toString(), text)
                || Stream.concat(Stream.of(message.correlationId(), message.correlationText()), values)
                        .anyMatch(value -> IdSearch.isId(value) ? IdSearch.matchesReference(value, text)
                                : BodySearch.fold(value).contains(wanted));
    }
}
