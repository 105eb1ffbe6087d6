// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

class HealthSwitchesTest {

    @ParameterizedTest
    @CsvSource({"listenerports, false, true", "listener-ports, false, true", "listenerPorts, false, true",
        "listenerportconditions, true, false", "defaults, true, true"})
    void onlyItsOwnSwitchRemovesAComponent(String name, boolean hasPorts, boolean hasConditions) {
        try (AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext()) {
            application.getEnvironment().getPropertySources().addFirst(
                    new MapPropertySource("test", Map.of("management.health." + name + ".enabled", "false")));
            ConfigurationPropertySources.attach(application.getEnvironment()); // as SpringApplication does
            application.register(Site.AutoConfigurations.class);
            application.refresh();

            assertThat(application.containsBean("listenerPortsHealthIndicator")).isEqualTo(hasPorts);
            assertThat(application.containsBean("listenerPortConditionsHealthIndicator")).isEqualTo(hasConditions);
        }
    }
}
