// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines that were copied from a web page, with its invisible characters. */
class PastedRolesTest {
    @TempDir
    private Path directory;

    @Test
    void theRefusalNamesTheCharacterAndItsPlace() throws IOException {
        Path file = Files.writeString(directory.resolve("roles"), "# readers\n  viewer user\u00a0reader: *\n");

        assertThatThrownBy(() -> RolesFile.check(file))
                .hasMessageContainingAll("line 2", "column 14 has the invisible character U+00A0 (NO-BREAK SPACE)");
    }

    @Test
    void namesAndPortsAreReadAsTheyLook() throws IOException {
        Path file = Files.writeString(directory.resolve("roles"), "viewer user reader\u200b: LP.A,\u00a0LP.B*\u200b\n");

        PortRoles roles = RolesFile.rolesOf(file, "reader", group -> false);

        assertThat(roles.sees("LP.A")).isTrue();
        assertThat(roles.sees("LP.B2")).isTrue();
        assertThat(roles.sees("LP.C")).isFalse();
    }
}
