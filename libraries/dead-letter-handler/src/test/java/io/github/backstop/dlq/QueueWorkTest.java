// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.file.MessageFileFormat;
import io.github.backstop.dlq.management.ManagedDeadLetters;
import io.github.backstop.dlq.management.RulesSchedule;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue tools on duplicate ids, aliases, exclusive queues, asynchronous puts and message files. */
@ClientTest
class QueueWorkTest {
    private static final String ID = "ID:" + "07".repeat(24);

    @RegisterExtension
    final Site site;
    private final List<String> log = new ArrayList<>();
    private final ManagedDeadLetters managed;

    QueueWorkTest() throws MQException {
        site = new Site("DEFINE QLOCAL(A)\nDEFINE QLOCAL(B)\nDEFINE QALIAS(AL) TARGET(DLQ)");
        managed = new ManagedDeadLetters("port", site::connect, Runnable::run,
                () -> new RulesSchedule("", Duration.ZERO));
    }

    private String run(QueueWork work, byte... input) throws Exception {
        StringBuilder out = new StringBuilder();
        work.perform(site.connection(), new ByteArrayInputStream(input), "saved.txt", out::append, log::add);
        return out.toString();
    }

    private static QueueWork all(String verb, String queue, String target) {
        return QueueWork.of(verb, queue, target, "", 0, 0);
    }

    private static Dead twin(String destination) {
        return Dead.to(destination).with(message -> message.messageId = HexFormat.of().parseHex(ID.substring(3)));
    }

    @Test
    void anAmbiguousIdIsRefusedAndACandidateNamesOneMessage() throws Exception {
        site.dead(twin("A")).dead(twin("B"));
        String second = managed.browse("", 10)[1].getMessageId();

        assertThatThrownBy(() -> managed.workOn("delete", "DLQ", "", ID, 0, 0, "", "alice"))
                .isExactlyInstanceOf(IllegalStateException.class).hasMessageContainingAll("ambiguous", second);
        assertThatThrownBy(() -> managed.redrive("", ID, 0, 0, false, "alice")).hasMessageContaining("ambiguous");
        assertThat(managed.show(second, 0)).contains("DestQName: B");
        managed.redrive("", second, 0, 0, false, "alice");

        assertThat(List.of(site.depth("DLQ"), site.depth("A"), site.depth("B"))).containsExactly(1, 0, 1);
    }

    @Test
    void eachDeletedIdIsLogged() throws Exception {
        site.dead(Dead.to("A")).dead(Dead.to("A")).dead(Dead.to("A"));
        List<String> expected = Stream.of(managed.browse("", 2))
                .map(letter -> "BSTP0410I queue DLQ: message " + letter.getMessageId() + " was deleted").toList();

        run(QueueWork.of("delete", "DLQ", "", "", 2, 0));

        assertThat(log).hasSize(2).isEqualTo(expected);
    }

    @Test
    void argumentsWithoutEffectAreRefused() throws Exception {
        site.dead(twin("A"));

        assertThatThrownBy(() -> managed.workOn("delete", "DLQ", "", ID, 3, 0, "", "")).hasMessageContaining("limit");
        assertThatThrownBy(() -> managed.workOn("delete", "DLQ", "", "", 1, 9, "", "")).hasMessageContaining("body");
        assertThatThrownBy(() -> managed.workOn("delete", "DLQ", "", "", 1, 0, "x", "")).hasMessageContaining("input");
        assertThatThrownBy(() -> managed.workOn("import", "DLQ", "", ID, 0, 0, "", "")).hasMessageContaining("effect");
        assertThatThrownBy(() -> managed.redrive("", ID, 0, 5, false, "")).hasMessageContaining("rate");
        assertThatThrownBy(() -> managed.handle("INPUTQM(PARIS)\nACTION(DISCARD)", "")).hasMessageContaining("PARIS");
        assertThat(site.depth("DLQ")).isOne();
    }

    @Test
    void theToolsAndRulesWorkThroughAnAlias() throws Exception {
        site.dead(twin("A")).dead(Dead.to("A"));

        assertThat(run(all("browse", "AL", ""))).contains(ID);
        run(QueueWork.of("move", "AL", "B", ID, 0, 0));
        managed.handle("INPUTQ(AL)\nACTION(RETRY)", "alice");

        assertThat(List.of(site.depth("DLQ"), site.depth("A"), site.depth("B"))).containsExactly(0, 1, 1);
    }

    @Test
    void browsingWorksBesideAnExclusiveConsumer() throws Exception {
        site.dead(twin("A")).operator().accessQueue("DLQ", CMQC.MQOO_INPUT_EXCLUSIVE);

        assertThat(run(all("browse", "DLQ", ""))).contains(ID);
    }

    @Test
    void copyAndImportNoticeARefusalFromAnAsynchronousQueue() throws Exception {
        site.mqsc("ALTER QLOCAL(A) DEFPRESP(ASYNC) MAXDEPTH(1)");
        Dead letter = Dead.to("A").with(message -> message.persistence = CMQC.MQPER_NOT_PERSISTENT);
        site.dead(letter).dead(letter);

        assertThatThrownBy(() -> run(all("copy", "DLQ", "A"))).hasMessageContaining("2053");
        assertThatThrownBy(() -> run(all("import", "A", ""), "A PER 0\nX 00".getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("2053");
        assertThat(site.depth("A")).isOne();
    }

    /** The fixture was exported by the first release. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void aReleasedExportSurvivesATripThroughBothFormats(Charset charset) throws Exception {
        String released = Files.readString(Path.of(getClass().getResource("mqmessage-1.txt").toURI()));

        run(all("import", "A", ""), released.replace("\n", "\r\n").getBytes(charset));
        String dump = run(all("export", "A", "").withFormat(MessageFileFormat.DMPMQMSG));
        run(all("import", "B", ""), dump.getBytes(charset));

        assertThat(dump).contains("A FMT MQSTR   \n", "A PTD 20240301\nA PTT 10000012\n", "\nX 636C61696D203432\n");
        assertThat(run(all("export", "B", ""))).isEqualTo(released);
    }

    @Test
    void aDamagedFileSaysHowManyMessagesWereImported() {
        byte[] file = "A FMT MQSTR\nA PER 1\nX 636C61696D203432\nN\nX 0".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> run(all("import", "A", ""), file))
                .hasMessageContainingAll("saved.txt, line 5", "1 messages before it were imported");
        assertThat(site.only("A").data()).asString(StandardCharsets.UTF_8).isEqualTo("claim 42");
        assertThat(site.only("A").descriptor().persistence()).isOne();
    }
}
