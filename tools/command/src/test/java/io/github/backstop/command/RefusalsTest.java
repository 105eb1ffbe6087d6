// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reason 2035 has several causes, and a command says which. */
class RefusalsTest {
    @Test
    void aRefusedLoginIsToldFromAMissingAuthority(@TempDir Path directory) throws IOException {
        try (EmbeddedQueueManager mq = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("app", "", "secret")).mqsc("""
                DEFINE QLOCAL(Q)
                DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES) FAILDLAY(0)
                ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
                REFRESH SECURITY TYPE(CONNAUTH)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
                """).start()) {
            String login = " --user=app --password-file=" + Files.writeString(directory.resolve("password"), "guess");
            String refused = "2035: the login at 127.0.0.1(" + mq.port() + ") ";

            assertThat(CommandRun.on(mq, "put Q text" + login).err())
                    .contains(refused + "with a password was refused", "Check the user, the password");
            assertThat(CommandRun.on(mq, "doctor Q" + login).out()).contains(refused, "Check the password");
            assertThat(CommandRun.on(mq, "put Q text").err()).contains(refused + "without a password");

            Files.writeString(directory.resolve("password"), "secret");
            assertThat(CommandRun.on(mq, "put Q text" + login).err()).contains("2035", "lacks an authority");
        }
    }
}
