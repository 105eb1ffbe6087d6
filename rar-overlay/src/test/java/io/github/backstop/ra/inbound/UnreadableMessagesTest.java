// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.ra.inbound.Consumers.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No damaged message stalls a port or costs a good one. Set backstop.seed and backstop.damaged for other runs. */
@Tag("client")
@Tag("adapter")
class UnreadableMessagesTest {

    private static final Original UNKNOWN_CCSID = Original.of("MQSTR", 273, 4711, new byte[] {'a'});
    private static final Original EMPTY_EXPIRY = Original.jms(273, "<Exp></Exp>");

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)\n"
            + "DEFINE QLOCAL(Q1) BOQNAME(BOQ)");
    private final AdapterLog log = new AdapterLog();

    @AfterEach
    void close() {
        log.close();
        site.close();
    }

    private static TestBean bean(boolean xa) {
        TestBean.Handler nothing = (message, transaction) -> { };
        return xa ? TestBean.transacted("bean", nothing) : TestBean.withoutTransaction("bean", nothing);
    }

    private static String id(int number) {
        return String.format(Locale.ROOT, "%048x", number);
    }

    private static Original numbered(int number, Original message) {
        return message.with(fields -> fields.messageId = HexFormat.of().parseHex(id(number)));
    }

    private void awaitEmptyQueue(ListenerPortMXBean port) {
        await().until(() -> site.depth("Q1") == 0 || port.getStoppedBy().length() > 0);
        assertThat(port.getReason()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ASF, true, 2", "ASF, false, 0", "NON_ASF, true, 0", "NON_ASF, false, 2", "MARKING, true, 2",
        "SELECTING, true, 2"})
    void isMovedUnchangedAndLoggedWithIdAndCause(Consumers consumer, boolean xa, int threshold) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
        Original[] bad = {numbered(1, EMPTY_EXPIRY), numbered(2, UNKNOWN_CCSID),
            numbered(3, Original.of("MQHRF2", 273, 819, new byte[0])),
            numbered(4, Original.rfh2(273, 819, 1208, "<mcd><Msd>jms_text</Msd>")),
            numbered(5, Original.rfh2(273, 819, 1208, "<mcd><Msd>jms_map</Msd></mcd>"))};
        put(site, bad);
        site.send("good");
        TestBean bean = bean(xa);

        awaitEmptyQueue(site.start("port", bean, consumer.with(spec -> { })));

        assertThat(bean.seen()).containsExactly(new TestBean.Seen("good", 1, false));
        assertThat(log.lines()).as("the client's thread is watched").noneMatch(line -> line.startsWith("BSTP1672W"));
        assertThat(site.queueManager().queue("BOQ").browse()).extracting(message -> message.data())
                .containsExactlyInAnyOrder(Arrays.stream(bad).map(Original::data).toArray(byte[][]::new));
        Map.of(1, "NumberFormatException", 2, "4711", 3, "", 4, "NoSuchElementException", 5, "JMSCMQ1047")
                .forEach((number, cause) -> assertThat(log.lines())
                        .anyMatch(line -> line.contains("ID:" + id(number)) && line.contains(cause), "id " + number));
    }

    @ParameterizedTest
    @CsvSource({"ASF, 1", "NON_ASF, 2"})
    void causesAreMaskedInTheLogWhoeverMovesTheMessage(Consumers consumer, int threshold, @TempDir Path directory)
            throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
        put(site, numbered(1, Original.jms(273, "<Exp>4111 1111 1111 1111</Exp>")),
                numbered(2, UNKNOWN_CCSID));
        System.setProperty(Privacy.PROPERTY, Files.writeString(directory.resolve("privacy"),
                "mask card-numbers\nmask pattern ccsid:4711").toString());
        try {
            awaitEmptyQueue(site.start("port", bean(true), consumer.with(spec -> { })));

            await().untilAsserted(() -> assertThat(log.lines()).anyMatch(line -> line.contains("input string: \"****"))
                    .anyMatch(line -> line.startsWith("BSTP0371W") && line.contains("character set '****")));
            assertThat(log.lines()).noneMatch(line -> line.contains("4111 1111") || line.contains("ccsid:4711"));
        } finally {
            System.clearProperty(Privacy.PROPERTY);
        }
    }

    @ParameterizedTest
    @CsvSource({"ASF, true, 3", "ASF, false, 1", "NON_ASF, true, 3", "NON_ASF, false, 1", "MARKING, true, 3",
        "SELECTING, false, 1"})
    void eachDamagedMessageIsDeliveredOrMovedOnceAndEachGoodOneIsDeliveredOnce(Consumers consumer, boolean xa,
                                                                               int sessions) throws Exception {
        DamagedMessages damaged = new DamagedMessages(Long.getLong("backstop.seed", 1) * 100
                + consumer.name().length() * 10L + sessions);
        int count = Integer.getInteger("backstop.damaged", 20);
        List<Original> messages = new ArrayList<>();
        List<TestBean.Seen> good = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            messages.add(numbered(i, damaged.next()));
            messages.add(numbered(i % 3 == 0 ? i : count + i, Original.text("good " + i))); // some share the id
            good.add(new TestBean.Seen("good " + i, 1, false));
        }
        put(site, messages.toArray(Original[]::new));
        TestBean bean = bean(xa);

        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setMaximumRetries("-1");
            spec.setBackoutThreshold("20"); // for a body that only fails when the bean reads it
        }));

        awaitEmptyQueue(port);
        assertThat(bean.seen()).filteredOn(seen -> String.valueOf(seen.body()).startsWith("good "))
                .containsExactlyInAnyOrderElementsOf(good);
        await().untilAsserted(() -> assertThat(port.getCommitted() + site.depth("BOQ") + site.depth("DLQ"))
                .isEqualTo(messages.size()));
    }

    @ParameterizedTest
    @CsvSource({"ASF, SHARED", "ASF, EXCL", "NON_ASF, SHARED", "NON_ASF, EXCL"})
    void isMovedFromAQueueWithoutAnIndexByMsgId(Consumers consumer, String sharing) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) DEFSOPT(" + sharing + ")");
        site.queueManager().faults().fail(Verb.MQGET, "Q1", CMQC.MQRC_MSG_ID_ERROR); // the answer to the port's probe
        TestBean bean = bean(true);
        bean.refuseToBegin(true); // or a blocking receive would get that answer too
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> { }));
        site.queueManager().faults().healAll();
        bean.refuseToBegin(false);
        put(site, numbered(1, Original.text("before")), numbered(1, EMPTY_EXPIRY), numbered(1, Original.text("twin")),
                numbered(2, UNKNOWN_CCSID), numbered(3, Original.text("behind")));

        awaitEmptyQueue(port);

        assertThat(bean.seen()).containsExactly(new TestBean.Seen("before", 1, false),
                new TestBean.Seen("twin", 1, false), new TestBean.Seen("behind", 1, false));
        assertThat(site.queueManager().queue("BOQ").browse()).extracting(message -> message.data())
                .containsExactlyInAnyOrder(EMPTY_EXPIRY.data(), UNKNOWN_CCSID.data());
    }

    @Test
    void isNotAcknowledgedTogetherWithTheNextMessage() throws Exception {
        put(site, numbered(1, EMPTY_EXPIRY), Original.text("good"));
        TestBean bean = bean(false);

        awaitEmptyQueue(site.start("port", bean,
                Consumers.NON_ASF.with(spec -> spec.setNonASFRollbackEnabled("false"))));

        assertThat(site.depth("BOQ")).isEqualTo(1);
        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("good"));
    }

    @Test
    void messagesBehindAnUnreadableOneAreNotTakenForUnwanted() throws Exception {
        put(site, numbered(1, UNKNOWN_CCSID), numbered(2, Original.text("g1")),
                numbered(3, Original.text("g2").report(CMQC.MQRO_DISCARD_MSG)));
        TestBean bean = bean(true);

        awaitEmptyQueue(site.start("port", bean, Consumers.SELECTING.with(spec -> spec.setMessageRetention("false"))));

        assertThat(bean.bodies()).containsExactly("g1", "g2");
        assertThat(site.depth("BOQ")).isEqualTo(1);
    }

    @Test
    void anUnreadableMessageOfAnotherConsumerIsLeftAlone() throws Exception {
        put(site, numbered(1, EMPTY_EXPIRY.with(fields -> fields.priority = 7)), numbered(2, EMPTY_EXPIRY));
        site.send("good");

        ListenerPortMXBean port = site.start("port", bean(true),
                Consumers.MARKING.with(spec -> spec.setMessageSelector("JMSPriority = 4")));

        await().until(() -> port.getCommitted() == 1);
        assertThat(site.backoutCounts("Q1")).containsExactly(0);
    }

    @ParameterizedTest
    @EnumSource
    void aMessageTooLongForTheChannelStopsThePortWithTheRemedy(Consumers consumer) throws Exception {
        site.queueManager().mqsc("DEFINE CHANNEL(SMALL) CHLTYPE(SVRCONN) MAXMSGL(40000)");
        site.send("x".repeat(100_000), "good");

        ListenerPortMXBean port = site.activate("port", bean(true), consumer.with(spec -> {
            spec.setChannel("SMALL");
            spec.setMessageRetention(consumer == Consumers.SELECTING ? "false" : null);
        }));

        await().until(() -> port.getStoppedBy().equals("CONSUMER_FAILED"));
        assertThat(port.getReason()).contains("TOO_BIG", "Raise MAXMSGL");
        assertThat(site.backoutCounts("Q1")).containsExactly(0, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void isLoggedWithItsIdWhenAnotherSessionMovesItFirst(Consumers consumer) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        site.start("port", bean(true), consumer.with(spec -> spec.setMaximumSessions("4")));

        put(site, numbered(1, EMPTY_EXPIRY));

        await().untilAsserted(() -> assertThat(log.lines())
                .anyMatch(line -> line.contains("ID:" + id(1)) && line.contains("NumberFormatException")));
        await().until(() -> site.queue("BOQ").isSettledAt(1) && site.depth("Q1") == 0);
    }

    @ParameterizedTest
    @CsvSource({"ASF, 1", "NON_ASF, 1", "MARKING, 1", "ASF, 2", "NON_ASF, 2", "MARKING, 2"})
    void inABurstEachIsLoggedAndNeverWithoutItsCause(Consumers consumer, int threshold) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
        site.start("port", bean(true), consumer.with(spec -> spec.setMaximumSessions("4")));
        int count = 12;

        put(site, IntStream.rangeClosed(1, count).mapToObj(n -> numbered(n, n % 2 == 0 ? EMPTY_EXPIRY : UNKNOWN_CCSID))
                .toArray(Original[]::new));

        await().until(() -> site.queue("BOQ").isSettledAt(count) && site.depth("Q1") == 0);
        await().untilAsserted(() -> IntStream.rangeClosed(1, count).forEach(n -> assertThat(log.lines())
                .filteredOn(line -> line.contains("ID:" + id(n))).as("lines about message " + n).isNotEmpty()
                .allMatch(line -> line.contains(n % 2 == 0 ? "NumberFormatException" : "4711"))));
    }
}
