// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A privacy file and a roles file, as the last release read them. The server needs the user {@link #VIEWER}. */
final class EarlierRules {
    static final String VIEWER = "paula";
    static final String ADDRESS = "Straße=Hauptweg";

    private final Installation shop;

    EarlierRules(Installation shop) throws IOException {
        this.shop = shop;
        Files.writeString(shop.file("privacy.txt"), "mask field Straße\r\n");
        Files.writeString(shop.file("roles.txt"), "viewer user " + VIEWER + ": *\n");
        Files.writeString(shop.file("setup/production/settings.sh"), """
                export BACKSTOP_PRIVACY_FILE="$PWD/privacy.txt"
                export BACKSTOP_LOGIN_ROLESFILE="$PWD/roles.txt"
                """, StandardOpenOption.APPEND);
    }

    /** A refused file would mask the whole text. */
    static void assertMasked(String shown) {
        assertThat(shown).contains("bad unwanted").doesNotContain("Hauptweg");
    }

    void assertTheViewerReadsNoText(int port) throws Exception {
        ConsoleAccess viewer = viewer(port);
        for (String shown : List.of(viewer.run("history --json --most 1000"), viewer.get("history").body(),
                viewer.run("failed-messages --json"))) {
            assertThat(shown).contains("PSQLException").doesNotContain("check constraint", "bad 1", "bad unwanted");
        }
    }

    private ConsoleAccess viewer(int port) {
        return new ConsoleAccess(port, VIEWER, shop.file("password"));
    }
}
