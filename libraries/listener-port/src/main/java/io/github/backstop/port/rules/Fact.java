// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;

/** Something that a port learns of its destination when it opens a consumer. Immutable. */
public interface Fact {

    /**
     * @param known all facts, this one and the kind of port among them
     * @throws InvalidPropertyException if the settings cannot work because of this fact
     */
    void check(PortSettings settings, DestinationFacts known);

    /** Returns whether this is a newer answer to the same question. */
    default boolean replaces(Fact earlier) {
        return getClass() == earlier.getClass();
    }
}
