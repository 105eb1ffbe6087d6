// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.dlq.management.DeadLetterQueueMXBean;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenHistoryEntry;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Group;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.KeptDir;
import io.github.backstop.testing.Waits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One port with one bean reads every member of a queue manager group. */
@Tag("client")
class ReadAllMembersTest {
    private final Site site = new Site("");
    private final AtomicBoolean databaseDown = new AtomicBoolean();
    private final CompletableFuture<Void> slowDelivery = new CompletableFuture<>();
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        if (databaseDown.get()) {
            throw new IllegalStateException(new SQLTransientConnectionException("no database"));
        } else if (message.getBody(String.class).equals("bad")) {
            throw new IllegalStateException("no such customer");
        } else if (message.getBody(String.class).equals("slow")) {
            Waits.join(slowDelivery);
        }
    });
    private Group group;

    @BeforeEach
    void begin(@KeptDir Path directory) throws IOException {
        group = new Group(directory, 2);
    }

    @AfterEach
    void end() throws JMException {
        slowDelivery.complete(null);
        site.close();
        group.close();
        assertThat(ManagementFactory.getPlatformMBeanServer().isRegistered(name())).isFalse();
    }

    private ListenerPortMXBean start(Consumer<BackstopActivationSpec> more) throws Exception {
        return site.start("group", bean, spec -> {
            group.configure(spec);
            spec.setReadAllMembers("true");
            more.accept(spec);
        });
    }

    private static ObjectName name() throws JMException {
        return new ObjectName("io.github.backstop:type=Members,name=\"group\"");
    }

    private static List<String> members() throws JMException {
        return Stream.of((CompositeData[]) ManagementFactory.getPlatformMBeanServer().getAttribute(name(), "Members"))
                .map(member -> member.get("queueManager") + " " + member.get("state")).sorted().toList();
    }

    private static void awaitMembers(String... expected) {
        await().untilAsserted(() -> assertThat(members()).containsExactly(expected));
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void readsBothMembersAndMovesPoisonOnItsOwn(Consumers consumer) throws Exception {
        for (int member = 1; member <= 2; member++) {
            group.send(member, "bad");
            group.send(member, Collections.nCopies(20, "good").toArray(String[]::new));
        }
        ListenerPortMXBean port = start(consumer.with(spec -> {
            spec.setBackoutThreshold("2");
            spec.setBackoutRequeueQueue("BOQ");
            spec.setMaximumRetries("5");
        }));

        await().until(() -> port.getCommitted() == 40 && port.getMoved() == 2);
        for (int member = 1; member <= 2; member++) {
            assertThat(group.depth(member, "Q1")).isZero();
            assertThat(group.depth(member, "BOQ")).isOne();
        }
        awaitMembers("QM1 READING", "QM2 READING");
        assertThat(port.getProblem()).isEmpty();
    }

    @Test
    void deadLetterRulesCoverEveryMemberEvenIfOneFails(@KeptDir Path directory) throws Exception {
        Path rules = Files.writeString(directory.resolve("rules"), "ACTION(FWD) FWDQ(BOQ)\n");
        start(spec -> spec.setDeadLetterRules(rules.toString()));
        DeadLetterQueueMXBean letters = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=DeadLetterQueue,name=\"group\""), DeadLetterQueueMXBean.class);
        for (int member = 1; member <= 2; member++) {
            group.member(member).mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)");
            group.deadLetter(member, "DLQ");
        }

        assertThat(letters.handleScheduled("timer")).contains("on QM1, 1 messages", "on QM2, 1 messages");

        group.deadLetter(2, "DLQ");
        assertThat(letters.handle("INPUTQM(QM1)\nACTION(DISCARD)", "alice")).doesNotContain("QM2");
        group.member(1).mqsc("ALTER QMGR DEADQ(' ')");
        assertThatThrownBy(() -> letters.handle("ACTION(FWD) FWDQ(BOQ)", "alice")).hasMessageContaining("on QM1");
        assertThat(List.of(group.depth(1, "BOQ"), group.depth(2, "BOQ"))).containsExactly(1, 2);
    }

    @Test
    @Tag("slow")
    void membersComeAndGoWhileThePortStaysStarted() throws Exception {
        group.down(1);
        ListenerPortMXBean port = start(spec -> spec.setRecoveryRetries("0"));
        String since = port.getStateSince();
        awaitMembers(" UNAVAILABLE", "QM2 READING");
        assertThat(port.getProblem()).contains("127.0.0.1(" + group.member(1).port() + ") is not read",
                "MQRC_CHANNEL_NOT_AVAILABLE").doesNotContain("AMQ9558");
        assertThat(port.getHistory()).filteredOn(entry -> entry.getId().equals("BSTP2011W")).singleElement()
                .satisfies(entry -> {
                    assertThat(entry.getText()).doesNotContain("AMQ9558");
                    assertThat(entry.getDetail()).contains("AMQ9558");
                });

        group.up(1);
        group.send(1, "first");
        await().until(() -> port.getCommitted() == 1 && port.getProblem().isEmpty());

        group.send(2, "slow");
        await().until(() -> bean.bodies().contains("slow"));
        group.down(2);
        slowDelivery.complete(null); // its rollback must not count as poison
        awaitMembers("QM1 READING", "QM2 UNAVAILABLE");
        group.send(1, "second");
        await().until(() -> port.getCommitted() == 2);
        assertThat(port.getProblem()).contains("member QM2");

        group.up(2);
        await().until(() -> port.getCommitted() == 3 && group.depth(2, "Q1") == 0);
        awaitMembers("QM1 READING", "QM2 READING");
        assertThat(port.getHistory()).filteredOn(entry -> entry.getText().contains("member QM2"))
                .extracting(OpenHistoryEntry::getId).containsSubsequence("BSTP2010I", "BSTP2011W", "BSTP2010I");

        group.list(List.of(group.member(2)));
        awaitMembers("QM2 READING");
        await().until(() -> group.member(1).queue("Q1").openInputCount() == 0);
        group.list(List.of(group.member(1), group.member(2)));
        awaitMembers("QM1 READING", "QM2 READING");
        assertThat(port.getState()).isEqualTo("STARTED");
        assertThat(port.getStateSince()).isEqualTo(since);
    }

    @Test
    void recoversOnlyWhenNoMemberIsLeft() throws Exception {
        ListenerPortMXBean port = start(spec -> spec.setRecoveryRetries("100"));
        group.down(1);
        group.down(2);
        await().until(() -> port.getState().equals("RECOVERING"));

        group.up(2);
        group.send(2, "good");
        await().until(() -> port.getCommitted() == 1);
        awaitMembers("QM1 UNAVAILABLE", "QM2 READING");
    }

    @Test
    void poisonStopsAllMembersAndOperatorsFindItOnItsOwn() throws Exception {
        ListenerPortMXBean port = start(spec -> spec.setBackoutRequeueQueue("BOQ"));
        group.send(2, "bad");
        await().until(() -> port.getState().equals("STOPPED"));
        awaitMembers("QM1 IDLE", "QM2 IDLE");
        group.send(1, "waiting");

        assertThat(port.browseMessages("INPUT", 10)).hasSize(2);
        assertThat(port.handleMessage("move", "INPUT", port.getLastFailedMessageId(), "alice")).contains("on QM2");
        assertThat(group.depth(2, "BOQ")).isOne();
        await().untilAsserted(() -> {
            port.refreshWatchedQueues(0, 1000);
            assertThat(port.getWatchedQueues()).filteredOn(queue -> queue.getDepth() > 0)
                    .extracting(queue -> queue.getQueueManager() + " " + queue.getQueue())
                    .containsExactlyInAnyOrder("QM1 Q1", "QM2 BOQ");
        });
    }

    @Test
    @Tag("slow")
    void anOutageMovesNoGoodMessageOnEitherMember() throws Exception {
        for (int member = 1; member <= 2; member++) {
            group.member(member).mqsc("ALTER QLOCAL(Q1) BOTHRESH(2) BOQNAME(BOQ)");
        }
        databaseDown.set(true);
        ListenerPortMXBean port = start(spec -> {
            spec.setOutageDetection("true");
            spec.setMaximumRetries("5");
        });
        group.send(2, "a", "b");
        group.send(1, "c");
        for (int attempt = 0; attempt < 4; attempt++) {
            await().until(() -> port.isPaused() && !port.getNextAttempt().isEmpty());
            long failures = port.getRolledBack();
            port.tryNow("alice");
            await().until(() -> port.getRolledBack() > failures);
        }
        await().until(() -> port.isPaused() && !port.getNextAttempt().isEmpty());
        databaseDown.set(false);
        port.tryNow("alice"); // the pause has grown to a minute

        await().until(() -> port.getCommitted() == 3);
        assertThat(group.depth(1, "BOQ") + group.depth(2, "BOQ")).isZero();
    }

    @Test
    void isRefusedWhereItCannotWork() {
        assertThatThrownBy(() -> start(spec -> spec.setQueueManager("QM1"))).hasMessageContaining("*GROUP");
        assertThatThrownBy(() -> start(spec -> spec.setClientId("shop"))).hasMessageContaining("clientId");
        assertThatThrownBy(() -> start(Site.subscription("prices", spec -> { }))).hasMessageContaining("topic");
    }
}
