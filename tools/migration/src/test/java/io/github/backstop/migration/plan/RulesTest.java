// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.connector.DestinationProperties;
import io.github.backstop.ra.config.AdapterProperties;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One property that the adapter lacks would keep it from starting on WildFly. */
class RulesTest {

    @Test
    void theAdapterHasEveryPropertyAndValueThatARuleWrites() {
        assertAccepted(Rules.CONNECTION, AdapterProperties.CONNECTION);
        assertAccepted(Rules.BROKER, AdapterProperties.CONNECTION);
        assertAccepted(Rules.RETENTION, AdapterProperties.PORT_OBJECT);
        assertAccepted(Rules.ACTIVATION, AdapterProperties.ACTIVATION_SPEC);
        assertAccepted(Rules.DESTINATION, DestinationProperties.COMMON);
        assertAccepted(Rules.QUEUE, DestinationProperties.QUEUE);
        assertAccepted(Rules.TOPIC, DestinationProperties.TOPIC);
    }

    private static void assertAccepted(List<Rule> rules, PropertyTable table) {
        assertThat(rules).filteredOn(rule -> !rule.property().isEmpty()).isNotEmpty().allSatisfy(rule -> {
            assertThat(table.find(rule.property())).as(rule.property()).isPresent();
            rule.values().values().forEach(value -> assertThat(PropertyValues.of(table)
                    .set(rule.property(), value, SettingSource.ADMIN_OBJECT).build().asMap())
                    .containsEntry(rule.property(), value));
        });
    }
}
