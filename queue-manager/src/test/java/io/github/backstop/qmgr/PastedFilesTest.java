// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.broker.BrokerStanza;
import io.github.backstop.qmgr.security.Users;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines that were copied from a web page, with its invisible characters. */
class PastedFilesTest {
    @Test
    void aScriptsErrorNamesTheCharacterAndItsPlace() {
        assertThatThrownBy(() -> EmbeddedQueueManager.named("QM1")
                .mqsc("DEFINE QLOCAL(B)\nDEFINE QLOCAL(A) +\n MAXDEPTH(9)\u200b").start())
                .hasMessageContainingAll("line 3", "column 13 has the invisible character U+200B (ZERO WIDTH SPACE)");
    }

    @Test
    void aStanzaIsReadAsItLooksOrTheCharacterIsNamed() {
        assertThat(BrokerStanza.read("Log:\nBroker:\u200b\n\u00a0 MaxMsgRetryCount=3\u00a0\n").attributes())
                .isEqualTo("ALTER QMGR PSRTYCNT(3)");
        assertThatThrownBy(() -> BrokerStanza.read("Broker:\n  MaxMsg\u00adRetryCount=3\n"))
                .hasMessageContainingAll("line 2", "column 9 has the invisible character U+00AD");
    }

    @Test
    void aUserIsReadAsItLooksOrTheCharacterIsNamed(@TempDir Path directory) throws IOException {
        String line = QuickUsers.line("app", "staff", "secret");
        Users users = new Users();
        users.addFile(Files.writeString(directory.resolve("users"),
                "\u200b" + line.replace(":staff", ":\u200bstaff") + "\u00a0"));
        Path damaged = Files.writeString(directory.resolve("damaged"), line.replace(":pbkdf2", ":pb\u200bkdf2"));

        assertThat(users.groups("app")).containsExactly("staff");
        assertThatThrownBy(() -> users.addFile(damaged))
                .hasMessageContainingAll("line 1", "column 13 has the invisible character U+200B");
    }
}
