// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.destination;

import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.connector.DestinationProperties;

/** The properties of the administered objects that extend IBM's classes. Loading this class loads none of IBM's. */
public final class OptionsProperty {
    public static final PropertyDefinition<String> OPTIONS = PropertyDefinition
            .of("options", String.class, "", "Any other properties of a queue or topic, such as "
                    + "targetClient=MQ; CCSID=819.");

    public static final PropertyTable QUEUE = PropertyTable.of(DestinationProperties.BASE_QUEUE_NAME,
            DestinationProperties.BASE_QUEUE_MANAGER_NAME, OPTIONS);

    public static final PropertyTable TOPIC = PropertyTable.of(DestinationProperties.BASE_TOPIC_NAME, OPTIONS);

    private OptionsProperty() { }
}
