// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The starter's warning about unread properties, with this module on the class path. */
class MemberPropertiesTest {

    @ParameterizedTest
    @ValueSource(strings = {"backstop.webhook.url", "backstop.webhook.urlFile", "backstop.webhook.afterSeconds",
        "backstop.webhook.consoleUrl", "backstop.flow.quietSeconds", "backstop.privacy.file", "backstop.messages.edit"})
    void aSystemPropertyThatAMemberReadsIsReportedOnlyInSpringsOwnFiles(String name) {
        assertThat(warnings(systemProperty(name))).isEmpty();
        assertThat(warnings(new MapPropertySource("application.properties", Map.of(name, "1")))).contains("BSTP4312W");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backstop.messages.trashQueue", "backstop.login.methods", "backstop.metrics.token"})
    void aSystemPropertyThatOnlyTheConsoleReadsIsReported(String name) {
        assertThat(warnings(systemProperty(name))).contains("BSTP4312W");
    }

    private static PropertySource<?> systemProperty(String name) {
        Properties system = new Properties();
        system.setProperty(name, "1");
        return new PropertiesPropertySource(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, system);
    }

    private static String warnings(PropertySource<?> source) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        environment.getPropertySources().addFirst(source);
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("io.github.backstop.spring");
        logger.addHandler(handler);
        try {
            new StarterProperties(environment).logUnknown(List.of());
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        return log.toString(Charset.defaultCharset());
    }
}
