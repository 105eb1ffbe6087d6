// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.ra.config.AdapterProperties;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is written is what the adapter has: names and values go through its own tables. */
class WrittenNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"single", "cluster", "embedded-v5", "topics"})
    void theAdapterAcceptsEachNameWithItsValue(String cell) throws Exception {
        Planner.of(Cell.read(Path.of("src/test/resources/cells").resolve(cell))).forEach(plan -> {
            AdapterJudge.assertForeseen(plan);
            for (PortPlan port : plan.ports()) {
                accept(AdapterProperties.LISTENER_PORT_SETTINGS, port.settings());
                accept(AdapterProperties.PORT_OBJECT, port.administered(name -> name));
                accept(AdapterProperties.ACTIVATION_SPEC, port.activation());
                assertThat(AdapterProperties.ACTIVATION_SPEC.find("listenerPortJndi")).isPresent();
            }
            for (PoolPlan pool : plan.pools()) {
                accept(AdapterProperties.CONNECTION.and(AdapterProperties.FACTORY_ONLY), pool.properties());
            }
        });
    }

    private static void accept(PropertyTable table, Map<String, String> values) {
        PropertyValues.Builder builder = PropertyValues.of(table);
        values.forEach((name, value) -> builder.set(name, value, SettingSource.ADMIN_OBJECT));
        assertThat(builder.build().asMap()).containsAllEntriesOf(values);
    }
}
