// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginSettingsTest {

    @TempDir
    Path directory;

    private static void assertRefused(String reason, String... settings) {
        assertThatIllegalArgumentException().isThrownBy(() -> LoginSettings.of(Servers.properties(settings)))
                .withMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"method=oidc|unknown property backstop.login.method",
        "methods=saml|expected some of", "methods=|must be given a value", "methods=oidc|oidc.issuer is required",
        "oidc.issuer=https://id.example|oidc.clientId is required", "oidc.issuer=http://id.example|https",
        "oidc.issuer=id.example|https", "methods=password;oidc.clientId=a|has no effect", "recheckSeconds=0|from 1 to",
        "recheckSeconds=43201|from 1 to", "trustedProxies=proxy.example|neither an IP address",
        "trustedProxies=10.0.0.0/33|neither an IP address", "trustedProxies=10.0.0.1,|neither an IP address",
        "passwordLoginSeconds=43201|from 1 to", "methods=container;passwordLoginSeconds=60|has no effect",
        "oidc.issuer=https://id.example;oidc.clientId=a;oidc.clientSecretFile=no-such-file|cannot be read"})
    void refusesASettingThatIsInvalidOrWouldHaveNoEffect(String settings, String reason) {
        assertRefused(reason, settings.split(";", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin group a: LP.A", "operator a: LP.A", "operator group a LP.A", "operator group a:",
        "operator group a: LP.A,", "operator group a: LP.*.A", "operator group a: LP.A # payments"})
    void namesTheBrokenLineOfARolesFile(String line) throws Exception {
        Path file = Files.writeString(directory.resolve("roles"), "#\n" + line);

        assertThatIOException().isThrownBy(() -> RolesFile.check(file)).withMessageContaining("line 2");
    }

    @Test
    void readsAClientSecretInUtf16() throws Exception {
        Path file = Files.writeString(directory.resolve("secret"), "\ufeffs3cret\r\n", StandardCharsets.UTF_16LE);

        LoginSettings settings = LoginSettings.of(Servers.properties("oidc.issuer=https://id.example",
                "oidc.clientId=a", "oidc.clientSecretFile=" + file));

        assertThat(settings.provider().orElseThrow().clientSecret()).contains("s3cret");
    }

    @Test
    void readsARolesFileWithAMarkButNotInALegacyCodePage() throws Exception {
        String text = "# für\r\nviewer user Jürg: *\r\n";
        Path marked = Files.writeString(directory.resolve("marked"), text, StandardCharsets.UTF_16);
        Path legacy = Files.writeString(directory.resolve("legacy"), text, StandardCharsets.ISO_8859_1);

        assertThat(RolesFile.rolesOf(marked, "Jürg", group -> false)).isEqualTo(PortRoles.onAllPorts(false));
        assertThatIOException().isThrownBy(() -> RolesFile.check(legacy))
                .withMessageContaining("line 2: not valid UTF-8");
    }
}
