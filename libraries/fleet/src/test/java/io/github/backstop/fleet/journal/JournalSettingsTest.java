// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Properties;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JournalSettingsTest {

    @TempDir
    Path home;

    private Properties system(String name, String value) {
        Properties system = new Properties();
        system.setProperty("user.home", home.toString());
        system.setProperty(name, value);
        return system;
    }

    @ParameterizedTest
    @ValueSource(strings = {"com.sun.aas.instanceRoot", "jboss.server.data.dir", "server.output.dir"})
    void usesTheServersOwnDirectory(String property) {
        JournalSettings settings = JournalSettings.of(system(property, home.resolve("server").toString()));

        assertThat(settings.directory()).isEqualTo(home.resolve("server/backstop/journal"));
        assertThat(settings.shared()).isFalse();
    }

    @Test
    void avoidsPayaraMicrosTemporaryDirectory() {
        JournalSettings settings = JournalSettings.of(system("com.sun.aas.instanceRoot", "/tmp/payaramicro-rt12tmp"));

        assertThat(settings.directory()).isEqualTo(home.resolve(".backstop/journal"));
        assertThat(settings.shared()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"retentionDays, 0, from 1 to", "maxEntries, many, from 1 to", "enabled, no, true or false",
        "datasource, jdbc/x, unknown property", "dataSource, '', given a value", "dataSource, jdbc/x, not found"})
    void aWrongSettingIsNamedAndNeverFallsBackToAFile(String name, String value, String problem) {
        try (Journal journal = Journal.start(system("backstop.journal." + name, value),
                MBeanServerFactory.newMBeanServer())) {
            assertThat(journal.flush()).isFalse();
            assertThat(journal.status().problem()).contains(problem);
            assertThat(home).isEmptyDirectory();
        }
    }
}
