// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServerPropertiesTest {
    private final Properties system = new Properties();

    @Test
    void aVariableGivesItsSetting() {
        ServerProperties settings = new ServerProperties(system,
                Map.of("BACKSTOP_LOGIN_OIDC_CLIENTID", "console", "BACKSTOP_MESSAGES_EDIT", "TRUE"));

        assertThat(settings.get("backstop.login.oidc.clientId")).hasValue("console");
        assertThat(settings.isTrue("backstop.messages.edit")).isTrue();
        assertThat(settings.all()).containsEntry("backstop.login.oidc.clientId", "console").hasSize(2);
        assertThat(system).as("a secret does not become a system property").isEmpty();
    }

    @Test
    void aSystemPropertyWinsAndAnEmptyVariableIsUnset() {
        system.setProperty("backstop.health.down", "NONE");
        ServerProperties settings = new ServerProperties(system,
                Map.of("BACKSTOP_HEALTH_DOWN", "POISON", "BACKSTOP_LOGIN_ROLESFILE", ""));

        assertThat(settings.all()).isEqualTo(system);
        assertThat(settings.get("backstop.login.rolesFile")).isEmpty();
    }

    @Test
    void namesMisspeltVariablesButNotThoseOfTheCommandOrOfKubernetes() {
        ServerProperties settings = new ServerProperties(system, Map.of("BACKSTOP_JOURNAL_DATA_SOURCE", "jdbc/journal",
                "backstop_privacy_file", "masks", "BACKSTOP_PRIVACY_FILE", "masks", "BACKSTOP_URL", "",
                "BACKSTOP_JOURNAL_SERVICE_HOST", "", "BACKSTOP_JOURNAL_PORT_5432_TCP", ""));

        assertThat(settings.unknownVariables())
                .containsExactly("BACKSTOP_JOURNAL_DATA_SOURCE", "backstop_privacy_file");
    }

    @Test
    void theManualListsEverySettingOnOnePage() {
        assertThat(Path.of("../../docs/reference/system-properties.md")).content()
                .contains(ServerProperties.NAMES.stream().map(name -> "`" + name + "`").toList());
    }

    @Test
    void knowsEverySettingThatTheManualNames() throws IOException {
        // Spring Boot binds "backstop.ports", and a server has no such settings.
        Pattern setting = Pattern.compile("(?<=`)backstop\\.(?!ports\\.)[a-z]+\\.[a-zA-Z.]*[a-zA-Z](?=[`=])");
        List<String> named = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                setting.matcher(Files.readString(page)).results().forEach(found -> named.add(found.group()));
            }
        }

        assertThat(named).hasSizeGreaterThan(20).isSubsetOf(ServerProperties.NAMES);
    }
}
