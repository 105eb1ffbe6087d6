// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens what earlier versions wrote. The README beside the fixtures lists their contents. */
@ClientTest
class StoredFormatsTest {

    @TempDir
    private Path directory;

    private EmbeddedQueueManager.Builder unpack(String fixture) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/formats/" + fixture))) {
            Files.createDirectory(directory.resolve("store"));
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, directory.resolve(entry.getName()));
            }
        }
        return EmbeddedQueueManager.named("QM1").store(directory.resolve("store")).users(directory.resolve("users"));
    }

    @ParameterizedTest
    @CsvSource({"first-release.zip, COPIES", "remote-subscription.zip, ARCHIVE"})
    void theStoreAndTheUsersFileOpenWhole(String fixture, String subscriberQueue) throws Exception {
        EmbeddedQueueManager.Builder builder = unpack(fixture);
        try (EmbeddedQueueManager mq = builder.start(); JmsClient client = new JmsClient(new RunningQueueManager(mq));
                JMSContext context = client.context()) {
            assertThat(Mqsc.answer(mq, "DIS QL(Q)\nDIS CHLAUTH('C')\nDIS AUTHREC"))
                    .contains("DISTL(YES)", "BOTHRESH(3)", "ADDRESS(192.0.2.1)", "PROFILE(OLD)");
            JMSConsumer consumer = context.createConsumer(context.createQueue("Q"));
            Message first = consumer.receive(JmsClient.PATIENCE);
            assertThat(JmsClient.text(first)).isEqualTo("backed out once");
            assertThat(first.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);

            XAResource xa = client.xaConnection().createXASession().getXAResource();
            Xid[] prepared = xa.recover(XAResource.TMSTARTRSCAN);
            assertThat(prepared).hasSize(1);
            xa.commit(prepared[0], false);
            assertThat(JmsClient.text(consumer.receive(JmsClient.PATIENCE))).isEqualTo("prepared");

            context.createProducer().send(context.createTopic("claims"), "second publication");
            assertThat(mq.queue(subscriberQueue).browse()).hasSize(2).extracting(each -> each.descriptor().format())
                    .containsOnly(mq.queue(subscriberQueue).browse().get(0).descriptor().format());
            mq.mqsc("DELETE AUTHREC PROFILE(OLD) OBJTYPE(QUEUE) GROUP('apps')");
        }
        try (EmbeddedQueueManager again = builder.start()) {
            assertThat(Mqsc.answer(again, "DIS AUTHREC")).contains("PROFILE(Q)").doesNotContain("PROFILE(OLD)");
        }
    }
}
