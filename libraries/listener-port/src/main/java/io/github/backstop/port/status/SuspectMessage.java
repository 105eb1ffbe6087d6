// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.Map;

/**
 * The message that holds up a port, if its exception is probably its own fault.
 *
 * @param id               empty if there is none
 * @param poisonExceptions the port's value with the entry added that would move such messages at once
 */
public record SuspectMessage(String id, String poisonExceptions) {

    public static final SuspectMessage NONE = new SuspectMessage("", "");

    static SuspectMessage read(Map<String, String> fields) {
        return new SuspectMessage(fields.getOrDefault("suspectId", ""), fields.getOrDefault("suspectPoison", ""));
    }

    Map<String, String> fields() {
        return Map.of("suspectId", id, "suspectPoison", poisonExceptions);
    }

    public boolean isKnown() {
        return !id.isEmpty();
    }
}
