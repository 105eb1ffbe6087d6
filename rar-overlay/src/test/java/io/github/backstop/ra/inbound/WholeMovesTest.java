// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.DeadLetterHeader;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With one session, a move at BOTHRESH keeps the headers and folders that IBM's client would drop. */
@Tag("client")
class WholeMovesTest extends MoverFixture {
    private static final int URGENT = 8;
    private static final String ROUTING = "<routing><branch>Zürich</branch></routing>";
    private static final Original FOLDER = Original.rfh2(546, 1208, 1208, ROUTING, "<usr><region>north</region></usr>");
    private static final Original HEADER = SenderHeader.MQHSAP.before(Original.text("order 4711"));

    private final TestBean failing = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getJMSPriority() != URGENT) {
            transaction.setRollbackOnly();
        }
    });

    enum Setup {
        DEFAULT("", spec -> { }),
        SELECTOR("", spec -> spec.setMessageSelector("absent IS NULL")),
        NON_ASF("", spec -> spec.setNonASFTimeout("200")),
        EXCLUSIVE("ALTER QLOCAL(Q1) DEFSOPT(EXCL)", spec -> { }),
        EXCLUSIVE_NON_ASF("ALTER QLOCAL(Q1) NOSHARE", spec -> spec.setNonASFTimeout("200")),
        NO_MATCHING("", spec -> spec.setTargetClientMatching("false")),
        OUTAGE_DETECTION("", spec -> spec.setOutageDetection("true")),
        LATER_THRESHOLD("", spec -> spec.setBackoutThreshold("9")),
        DELAY_AND_SELECTOR("", spec -> {
            spec.setRedeliveryDelay("10");
            spec.setMessageSelector("absent IS NULL");
        });

        private final String mqsc;
        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        private final Consumer<BackstopActivationSpec> values;

        Setup(String mqsc, Consumer<BackstopActivationSpec> values) {
            this.mqsc = mqsc;
            this.values = values;
        }
    }

    @BeforeEach
    void setThreshold() {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(2)");
    }

    @ParameterizedTest
    @EnumSource
    void afterTheLastFailure(Setup setup) throws Exception {
        start(setup, "-1");

        // two failed messages in a row would be an outage
        failAndCompare("BOQ", setup == Setup.OUTAGE_DETECTION ? List.of(FOLDER) : List.of(FOLDER, HEADER));
    }

    @Test
    void whateverElseIsUnusualAboutTheMessage() throws Exception {
        start(Setup.DEFAULT, "-1");
        Original large = Original.of("MQHRF2", 273, 819, Original.header(273, 1208, "MQSTR", 1208,
                "0123456789".repeat(40_000).getBytes(StandardCharsets.US_ASCII), ROUTING));
        Original largeHeader = Original.rfh2(273, 1208, 1208, "<scan><page>" + "x".repeat(300_000) + "</page></scan>");

        failAndCompare("BOQ", List.of(large, largeHeader, FOLDER.report(CMQC.MQRO_EXCEPTION), FOLDER.notPersistent(),
                HEADER.report(CMQC.MQRO_DISCARD_MSG), HEADER.with(fields -> fields.priority = 9),
                SenderHeader.MQHOWN.before(FOLDER)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE QLOCAL(BOQ)", "ALTER QLOCAL(BOQ) MAXDEPTH(0)", "ALTER QLOCAL(Q1) BOQNAME(' ')"})
    @Tag("adapter")
    void asADeadLetter(String fault) throws Exception {
        site.queueManager().mqsc(fault);
        start(Setup.DEFAULT, "-1");
        put("Q1", Original.text("an ordinary message, which finds that the backout queue refuses"));
        site.awaitEmpty("Q1");
        site.receive("DLQ");

        failAndCompare("DLQ", List.of(FOLDER, HEADER));
    }

    /** Each failure stops the port, as it does by default, so the threshold is reached at a stop. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OUTAGE_DETECTION")
    @Tag("adapter")
    void atTheNextStart(Setup setup) throws Exception {
        ListenerPortMXBean port = stopAtThreshold(setup);

        port.start();

        assertMoved("BOQ", List.of(FOLDER));
        assertThat(failing.seen()).hasSize(2);
    }

    @Test
    void afterARestartOfTheApplication() throws Exception {
        stopAtThreshold(Setup.DEFAULT);
        site.deactivateAll();

        site.start("successor", failing, spec -> { });

        assertMoved("BOQ", List.of(FOLDER));
    }

    @Test
    void behindAMessageOfAHigherPriority() throws Exception {
        ListenerPortMXBean port = stopAtThreshold(Setup.DEFAULT);
        put("Q1", Original.text("urgent").with(fields -> {
            fields.priority = URGENT;
            fields.messageId = CMQC.MQMI_NONE;
        }));

        port.start();

        assertMoved("BOQ", List.of(FOLDER));
    }

    @Test
    void aStartMovesNoMessageThatThePortDoesNotSelect() throws Exception {
        stopAtThreshold(Setup.DEFAULT);
        site.deactivateAll();

        ListenerPortMXBean other = site.start("other", bean, spec -> spec.setMessageSelector("color = 'red'"));
        site.sendColored("red");

        await().until(() -> other.getCommitted() == 1);
        assertThat(site.backoutCounts("Q1")).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "2"})
    @Tag("adapter")
    void fromADurableSubscription(String maximumRetries) throws Exception {
        site.queueManager().mqsc(NEWS + "ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(2) BOQNAME(BOQ)");
        ListenerPortMXBean port = site.subscribe("port", failing, "news",
                Site.durable("shop", "news", spec -> spec.setMaximumRetries(maximumRetries)));

        put("NEWS", HEADER);
        if (maximumRetries.equals("2")) {
            Ports.awaitState("port", "STOPPED");
            port.start();
        }

        await().until(() -> site.queue("BOQ").isSettledAt(1));
        assertThat(new String(on("BOQ").get(0).data(), StandardCharsets.ISO_8859_1))
                .contains("SAPH", "<mqps>", "order 4711");
    }

    private ListenerPortMXBean start(Setup setup, String maximumRetries) throws Exception {
        site.queueManager().mqsc(setup.mqsc);
        return site.start("port", failing, setup.values.andThen(spec -> spec.setMaximumRetries(maximumRetries)));
    }

    private ListenerPortMXBean stopAtThreshold(Setup setup) throws Exception {
        ListenerPortMXBean port = start(setup, "0");
        put("Q1", FOLDER);
        Ports.awaitState("port", "STOPPED");
        port.start();
        await().until(() -> port.getRolledBack() == 2);
        return Ports.awaitState("port", "STOPPED");
    }

    private void failAndCompare(String queue, List<Original> messages) throws Exception {
        for (Original message : messages) {
            put("Q1", message.with(fields -> fields.messageId = CMQC.MQMI_NONE));
            site.awaitEmpty("Q1");
        }
        assertMoved(queue, messages);
    }

    private void assertMoved(String queue, List<Original> messages) {
        await().until(() -> site.queue(queue).isSettledAt(messages.size()));
        int skipped = queue.equals("DLQ") ? DeadLetterHeader.LENGTH : 0;
        List<byte[]> moved = on(queue).stream().map(QueuedMessage::data)
                .map(data -> Arrays.copyOfRange(data, skipped, data.length)).toList();
        assertThat(messages).allMatch(sent -> moved.stream().anyMatch(data -> Arrays.equals(data, sent.data())));
    }
}
