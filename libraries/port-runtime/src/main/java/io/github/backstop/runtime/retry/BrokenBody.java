// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.runtime.retry.CauseClassifier.Link;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Tells whether a message is broken XML or JSON. The exception alone proves nothing, because a parser also reads the
 * answers of services. A bad value or type proves nothing either, because a faulty release refuses good ones.
 */
public final class BrokenBody {

    private static final Set<String> XML_ERRORS = Set.of("org.xml.sax.SAXParseException",
            "javax.xml.stream.XMLStreamException");
    private static final Set<String> JSON_ERRORS = Set.of("jakarta.json.stream.JsonParsingException",
            "com.fasterxml.jackson.core.JsonParseException", "tools.jackson.core.exc.StreamReadException");
    private static final Pattern JSON_START = Pattern.compile("\\s*+(?:\\[\\s*+)?\\{\\s*+\"");
    /** Leaves no place for a DOCTYPE. A bean may refuse one too, and that would look like the same fault. */
    private static final Pattern XML_START = Pattern.compile("(?:<\\?xml[^<>]*+>)?+\\s*+<(?!(?i)html)\\p{L}");

    private BrokenBody() { }

    /** Returns whether the body has the fault that an exception of the chain reports. May be slow. */
    public static boolean explains(Throwable thrown, Supplier<String> body) {
        List<Link> chain = CauseClassifier.links(thrown);
        if (chain.stream().anyMatch(link -> link.isOneOf(JSON_ERRORS))) {
            return neverCloses(body.get());
        }
        List<Link> errors = chain.stream().filter(link -> link.isOneOf(XML_ERRORS)).toList();
        if (errors.isEmpty()) {
            return false;
        }
        Optional<String> own = xmlError(body.get());
        return own.isPresent() && errors.stream().anyMatch(error -> error.message().contains(own.get()));
    }

    /** No other fault of JSON counts, since a bean may accept what a strict parser does not. */
    private static boolean neverCloses(String text) {
        if (!JSON_START.matcher(text).lookingAt()) {
            return false;
        }
        int depth = 0;
        boolean inString = false;
        boolean escaped = false;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            inString ^= next == '"' && !escaped;
            escaped = next == '\\' && !escaped;
            if (!inString && (next == '{' || next == '[')) {
                depth++;
            } else if (!inString && (next == '}' || next == ']') && --depth == 0) {
                return false;
            }
        }
        return true;
    }

    private static Optional<String> xmlError(String text) {
        if (!XML_START.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
            // Without a DOCTYPE there are no entities, so the parser loads nothing.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.newSAXParser().parse(new InputSource(new StringReader(text)), new DefaultHandler());
            return Optional.empty();
        } catch (SAXException broken) { // the JDK's limits, which change with its version, are no fault of the message
            return Optional.ofNullable(broken.getMessage()).filter(error -> !error.startsWith("JAXP"));
        } catch (IOException | ParserConfigurationException e) {
            return Optional.empty();
        }
    }
}
