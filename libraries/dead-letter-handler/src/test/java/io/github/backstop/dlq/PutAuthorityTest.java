// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.rules.RulesTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.QuickUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** By whose authority a message is put: PUTAUT of C-34. Messages are alice's. */
@ClientTest
@Tag("slow")
class PutAuthorityTest {
    private static final String MQSC = """
            DEFINE CHANNEL(HANDLER.SVRCONN) CHLTYPE(SVRCONN)
            DEFINE QLOCAL(DLQ)
            ALTER QMGR DEADQ(DLQ)
            DEFINE QLOCAL(ORDERS)
            DEFINE QLOCAL(HERS)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('handler') AUTHADD(CONNECT,INQ,ALTUSR,SETALL,SETID)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('alice') AUTHADD(CONNECT)
            SET AUTHREC PROFILE(DLQ) OBJTYPE(QUEUE) PRINCIPAL('handler') AUTHADD(GET,BROWSE,INQ,PUT,PASSALL,SETALL)
            SET AUTHREC PROFILE(ORDERS) OBJTYPE(QUEUE) PRINCIPAL('handler') AUTHADD(PUT,PASSALL)
            SET AUTHREC PROFILE(HERS) OBJTYPE(QUEUE) PRINCIPAL('alice') AUTHADD(PUT,PASSALL)
            """;

    @Test
    void defIsTheHandlersOwnAndCtxTheMessagesUsers() throws MQException {
        List<String> said = new ArrayList<>();
        try (EmbeddedQueueManager queueManager = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("handler", "", "secret"), QuickUsers.line("alice", "", "wonder")).mqsc(MQSC).start()) {
            MQQueueManager connection = new MqConnector(Map.of("channel", "HANDLER.SVRCONN",
                    "connectionNameList", "127.0.0.1(" + queueManager.port() + ")", "addressTimeout", "300",
                    "userName", "handler", "password", "secret")).baseConnection();
            for (String queue : List.of("ORDERS", "ORDERS", "HERS", "HERS")) {
                Dead.to(queue).put(connection, "DLQ");
            }
            RulesTable table = RulesTable.parse("WAIT(NO)\nDESTQ(ORDERS) ACTION(RETRY) PUTAUT(DEF)\n"
                    + "DESTQ(HERS) ACTION(RETRY) PUTAUT(CTX)", ClientConstants.NAMES);
            assertThat(new DeadLetterHandler(connection, "DLQ", table, said::add).run())
                    .isEqualTo(new HandlerResult(4, 0, false));
            assertThat(queueManager.queue("ORDERS").depth()).isEqualTo(2);
            assertThat(queueManager.queue("HERS").depth()).isEqualTo(2);

            Dead.to("ORDERS").put(connection, "DLQ");
            Dead.to("HERS").put(connection, "DLQ");
            RulesTable swapped = RulesTable.parse("WAIT(NO)\nDESTQ(ORDERS) ACTION(RETRY) PUTAUT(CTX)\n"
                    + "DESTQ(HERS) ACTION(RETRY) PUTAUT(DEF)", ClientConstants.NAMES);
            assertThat(new DeadLetterHandler(connection, "DLQ", swapped, said::add).run())
                    .isEqualTo(new HandlerResult(0, 2, false));
            assertThat(said).filteredOn(line -> line.contains("MQRC_NOT_AUTHORIZED 2035")).hasSize(2);
            assertThat(queueManager.queue("DLQ").depth()).isEqualTo(2);

            queueManager.mqsc("CLEAR QLOCAL(DLQ)");
            Dead.to("ORDERS").with(message -> message.userId = "").put(connection, "DLQ");
            assertThat(new DeadLetterHandler(connection, "DLQ", swapped, said::add).run())
                    .as("a message without a user does not get the handler's authority")
                    .isEqualTo(new HandlerResult(0, 1, false));
            connection.disconnect();
        }
    }
}
