// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the names that IBM's client gives to destinations, such as {@code queue://QM1/ORDERS?targetClient=1}. */
public final class DestinationUri {
    private static final Pattern QUEUE = Pattern.compile("queue://[^/?]*/([^?]+)(?:\\?(.*))?");

    private DestinationUri() { }

    /** Returns the queue name of a URI. Any other text is returned unchanged. */
    public static String queueName(String text) {
        Matcher uri = QUEUE.matcher(text);
        return uri.matches() ? uri.group(1) : text;
    }

    /**
     * Returns what a port opens: the plain name, or a URI if there are properties. The queue manager is dropped because
     * only a local queue can be read, and read-ahead because a stopping port would discard the prefetched messages.
     */
    public static String forPort(String text) {
        if (!QUEUE.matcher(text).matches() && !text.startsWith("topic://")) {
            return text;
        }
        String[] parts = text.split("\\?(?=\\w+=)", 2);
        String options = parts.length < 2 ? "" : Arrays.stream(parts[1].split("&", -1))
                .filter(option -> !option.startsWith("readAhead")).collect(Collectors.joining("&"));
        if (text.startsWith("topic://")) {
            // In a URI, the client would take a wildcard for the start of the properties.
            return options.isEmpty() ? parts[0].substring("topic://".length())
                    : parts[0].replace("?", "%3F") + "?" + options;
        }
        return options.isEmpty() ? queueName(text) : "queue:///" + queueName(text) + "?" + options;
    }
}
