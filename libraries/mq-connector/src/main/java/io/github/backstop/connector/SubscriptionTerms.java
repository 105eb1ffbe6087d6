// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

/**
 * What a durable subscription receives. Jakarta Messaging deletes the subscription, with its waiting publications,
 * when it is opened with other terms. Loading this class loads none of IBM's.
 *
 * @param topic          empty if it is not known
 * @param selector       empty if every publication is wanted
 * @param wildcardFormat {@link #CHARACTERS} or {@link #LEVELS}; empty if it is not known
 */
public record SubscriptionTerms(String topic, String selector, String wildcardFormat) {
    public static final String CHARACTERS = "CHAR";
    public static final String LEVELS = "TOPIC";

    /** Takes a null or blank selector for none, as the client does. */
    public SubscriptionTerms {
        selector = selector == null || selector.isBlank() ? "" : selector;
    }

    /**
     * Returns whether a port gives its connection's format CHAR to this topic. A topic without wildcards of that format
     * keeps its own, because a change would replace its durable subscription.
     *
     * @param connectionFormat null if the connection sets none
     */
    public static boolean inheritsCharacterWildcards(String topic, String connectionFormat) {
        return CHARACTERS.equalsIgnoreCase(connectionFormat) && (topic.contains("*") || topic.contains("?"));
    }

    /** Returns whether the terms are known to differ. */
    public boolean differFrom(SubscriptionTerms other) {
        return !selector.equals(other.selector) || differ(topic, other.topic)
                || differ(wildcardFormat, other.wildcardFormat);
    }

    /** Returns the terms in words. They name the wildcard format only if the other terms have another. */
    public String describeBeside(SubscriptionTerms other) {
        String format = differ(wildcardFormat, other.wildcardFormat) ? " with wildcardFormat=" + wildcardFormat : "";
        return (topic.isEmpty() ? "" : "topic " + topic + format + " and ")
                + (selector.isEmpty() ? "no selector" : "selector " + selector);
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }
}
