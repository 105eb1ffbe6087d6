// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.Map;

/**
 * The values in force that a diagnosis gives, since its reader may not have the port's settings. A number is -1 if it
 * is not known or does not apply.
 *
 * @param moveQueue    where a failed message would go; empty if that is not known
 * @param retrySeconds for how long a message is retried
 * @param deliveries   of one message, after which the port stops
 * @param reconnects   after which the port gives up
 * @param drainSeconds for how long a stop waits for deliveries
 */
public record Limits(String moveQueue, long retrySeconds, long deliveries, long reconnects, long drainSeconds) {

    static Limits read(Map<String, String> fields) {
        return new Limits(fields.getOrDefault("moveQueue", ""), number(fields, "retrySeconds"),
                number(fields, "deliveries"), number(fields, "reconnects"), number(fields, "drainSeconds"));
    }

    private static long number(Map<String, String> fields, String key) {
        String text = fields.getOrDefault(key, "");
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    }

    Map<String, String> fields() {
        return Map.of("moveQueue", moveQueue, "retrySeconds", String.valueOf(retrySeconds),
                "deliveries", String.valueOf(deliveries), "reconnects", String.valueOf(reconnects),
                "drainSeconds", String.valueOf(drainSeconds));
    }

    public Limits movingTo(String queue) {
        return new Limits(queue, retrySeconds, deliveries, reconnects, drainSeconds);
    }
}
