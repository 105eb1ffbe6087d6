// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program's options for users. */
@Tag("queue-manager")
class StandaloneUsersTest {

    @Test
    void whatHashPasswordPrintsIsALineOfAFileOfUsers(@TempDir Path directory) throws Exception {
        String line = QueueManagerCommand.hashed("boss:mqm,ops", new BufferedReader(new StringReader("Secret1\n")));

        assertThat(line).startsWith("boss:mqm,ops:pbkdf2-sha512$").doesNotContain("Secret1");
        Path file = Files.writeString(directory.resolve("users"), line);
        try (EmbeddedQueueManager queueManager = StandaloneQueueManager.parse("--name", "QM1", "--port", "0", "--users",
                file.toString()).start()) {
            assertThat(queueManager.port()).isPositive();
        }
    }

    @Test
    void aPasswordThatIbmsClientCannotSendIsRefused() throws Exception {
        assertThat(QueueManagerCommand.hashed("app", new BufferedReader(new StringReader("Grün1")))).startsWith("app:");
        assertThatThrownBy(() -> QueueManagerCommand.hashed("app", new BufferedReader(new StringReader("Grün€1"))))
                .hasMessageContaining("ISO 8859-1").hasMessageNotContaining("€");
    }

    @Test
    void aFileThatCannotBeReadIsNamed() {
        assertThatThrownBy(() -> StandaloneQueueManager.parse("--name", "QM1", "--users", "no.such.file"))
                .hasMessageContaining("--users no.such.file");
    }
}
