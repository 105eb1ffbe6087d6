// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.dlq.QueueWork;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.MessageContent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MessageContentsTest extends Incident {
    private static final String EDIT = "backstop.messages.edit";

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @AfterEach
    void editingOff() {
        System.clearProperty(EDIT);
    }

    @Test
    void largeBodiesAreStreamedAndAnExportCanBeImported() throws Exception {
        byte[] body = new byte[3 << 20];
        new Random(8).nextBytes(body);
        sender.put("BOQ", 2, i -> Sender.message("", 819, body));
        List<FailedMessage> rows = list(MessageQuery.ALL);
        ByteArrayOutputStream download = new ByteArrayOutputStream();
        ByteArrayOutputStream selection = new ByteArrayOutputStream();
        ByteArrayOutputStream queue = new ByteArrayOutputStream();

        MessageContent start = contents.read(rows.get(1).messageId(), 10_000, OPERATOR).content();
        contents.download(rows.get(1).id(), download, OPERATOR);
        assertThat(contents.export(EVERYTHING, "backstop", selection, OPERATOR)).isEqualTo(2);

        assertThat(start.bytes()).isEqualTo(Arrays.copyOf(body, 10_000));
        assertThat(start.bodyLength()).isEqualTo(body.length);
        assertThat(Arrays.mismatch(download.toByteArray(), body)).isEqualTo(-1);
        assertThat(auditedIds("exported from BOQ")).containsOnly(rows.get(0).messageId(), rows.get(1).messageId());
        QueueWork.of("import", "OTHER", "", "", 0, 0).perform(sender.connection(),
                new ByteArrayInputStream(selection.toByteArray()), "export", text -> { }, line -> { });
        contents.exportQueue(new QueueRange("LP.ORDERS", "OTHER", "", 0), "backstop", queue, OPERATOR);
        assertThat(queue.size()).isGreaterThan(8_000_000);
        assertThat(Arrays.mismatch(queue.toByteArray(), selection.toByteArray())).isEqualTo(-1);
        assertThat(depth("BOQ")).isEqualTo(2);
    }

    @Test
    void viewersGetHeadersAndNothingElse() throws Exception {
        sender.put("BOQ", Sender.jms("ORDERS", "<shop>north</shop>", "secret"));
        String id = list(MessageQuery.ALL).get(0).id();
        QueueRange queue = new QueueRange("LP.ORDERS", "BOQ", "", 0);
        OutputStream out = OutputStream.nullOutputStream();

        MessageContent content = contents.read(id, 100, VIEWER).content();

        assertThat(content.bytes()).isEmpty();
        assertThat(content.headers()).contains(new MessageContent.Header("MQRFH2.usr.shop", "north"));
        assertThat(List.<ThrowingCallable>of(() -> contents.download(id, out, VIEWER),
                () -> contents.export(EVERYTHING, "backstop", out, VIEWER),
                () -> contents.exportQueue(queue, "backstop", out, VIEWER),
                () -> contents.browseQueue(queue, 10, message -> { }, VIEWER),
                () -> jobs.start(request(Action.DELETE, EVERYTHING, ""), VIEWER),
                () -> jobs.editAndResend(id, new byte[0], "", false, VIEWER)))
                .allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(SecurityException.class));
    }

    @Test
    void editAndResendIsOffByDefaultAndOneUnitOfWork() throws Exception {
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "QM1", 0, Sender.jms("ORDERS", "<shop>north</shop>", "wrong")));
        FailedMessage row = list(MessageQuery.ALL).get(0);
        byte[] body = contents.read(row.id(), 0, OPERATOR).content().encode("corrigé");
        assertThat(jobs.isEditEnabled()).isFalse();
        assertThatThrownBy(() -> jobs.editAndResend(row.id(), body, "", false, OPERATOR)).hasMessageContaining(EDIT);

        System.setProperty(EDIT, "true");
        queueManager.mqsc("ALTER QLOCAL(ORDERS) MAXDEPTH(0)");
        assertThatThrownBy(() -> jobs.editAndResend(row.id(), body, "", false, OPERATOR))
                .hasMessageContaining("MQRC_Q_FULL");
        assertThat(bodies("DLQ")).containsExactly("wrong");
        assertThat(jobs.recent().jobs()).as("a refused edit keeps nothing").isEmpty();

        queueManager.mqsc("ALTER QLOCAL(ORDERS) MAXDEPTH(1)");
        assertThat(jobs.editAndResend(row.id(), body, "", false, OPERATOR).target()).isEqualTo("ORDERS");
        assertThat(depth("DLQ")).isZero();
        assertThat(bodies("ORDERS")).containsExactly("corrigé");
        assertThat(sender.take("ORDERS").getStringProperty("shop")).isEqualTo("north");
        assertThat(auditedIds("edited and resent from DLQ to ORDERS")).containsExactly(row.messageId());
    }
}
