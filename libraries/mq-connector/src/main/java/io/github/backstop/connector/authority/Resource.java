// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.authority;

/** An MQ object, by the part that it plays for a port. */
public enum Resource {
    QUEUE_MANAGER("queue manager", "QMGR"),
    INPUT("input queue", "QUEUE"),
    ALIAS_TARGET("target of an input alias", "QUEUE"),
    BACKOUT("backout queue", "QUEUE"),
    DEAD_LETTER("dead-letter queue", "QUEUE"),
    TRASH("trash queue", "QUEUE"),
    DESTINATION("destination queue", "QUEUE"),
    TOPIC("input topic", "TOPIC"),
    SUBSCRIPTION_QUEUE("subscription queue", "QUEUE"),
    DURABLE_QUEUE("durable subscription queue", "QUEUE"),
    DESTINATION_TOPIC("destination topic", "TOPIC"),
    STOP_TOPIC("stop topic", "TOPIC");

    private final String label;
    private final String objectType;

    Resource(String label, String objectType) {
        this.label = label;
        this.objectType = objectType;
    }

    public String label() {
        return label;
    }

    /** Returns its OBJTYPE in MQSC. */
    public String objectType() {
        return objectType;
    }
}
