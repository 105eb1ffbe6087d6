// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.Map;

/** A queue, or a topic if it has {@code baseTopicName}. */
public record Destination(String jndiName, Map<String, String> properties) {
    public Destination {
        properties = Ordered.copy(properties);
    }

    public boolean isTopic() {
        return properties.containsKey("baseTopicName");
    }

    /** Returns {@code Queue} or {@code Topic}. */
    public String type() {
        return isTopic() ? "Topic" : "Queue";
    }

    /** Returns the queue's name or the topic string. */
    public String baseName() {
        return properties.getOrDefault("base" + type() + "Name", "");
    }
}
