// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** QM1 with the queues ORDERS and SENT. It requires the password of orders or clerk, which is at first sesame. */
final class PasswordQueues implements AutoCloseable {
    private final Path users;
    private final ClientQueues queues;

    PasswordQueues(Path directory) throws IOException, JMSException {
        users = directory.resolve("users");
        write("sesame", "sesame");
        queues = new ClientQueues("QM1", EmbeddedQueueManager.named("QM1").users(users).mqsc("""
                DEFINE QLOCAL(ORDERS)
                DEFINE QLOCAL(SENT)
                DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES) FAILDLAY(0)
                ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
                REFRESH SECURITY TYPE(CONNAUTH)""").start());
        queues.signOn("tester", "tester");
    }

    ClientQueues queues() {
        return queues;
    }

    void setPasswords(String ofOrders, String ofClerk) throws IOException {
        write(ofOrders, ofClerk);
        queues.mqsc("REFRESH SECURITY TYPE(CONNAUTH)");
    }

    private void write(String ofOrders, String ofClerk) throws IOException {
        Files.write(users, List.of(QuickUsers.line("tester", "mqm", "tester"),
                QuickUsers.line("orders", "mqm", ofOrders), QuickUsers.line("clerk", "mqm", ofClerk)));
    }

    @Override
    public void close() {
        queues.close();
    }
}
