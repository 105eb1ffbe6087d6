// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.Wire;
import jakarta.resource.ResourceException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The failed messages of a port that reads two queue managers. */
class GroupFailuresTest extends Incident {
    private static final String TRASH_QUEUE = "backstop.messages.trashQueue";

    private final EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").mqsc("""
            DEFINE QLOCAL(ORDERS) BOTHRESH(1) BOQNAME(BOQ)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(OTHER)
            """).start();
    private final Wire toSecond = new Wire(second.port());
    private String retention = "NONE";

    @AfterEach
    void stopSecond() {
        System.clearProperty(TRASH_QUEUE);
        toSecond.close();
        second.close();
    }

    private void deploy(String state, String addressTimeout) throws ResourceException {
        activate("ORDERS", spec -> {
            spec.setConnectionNameList("127.0.0.1(%d),127.0.0.1(%d)".formatted(network.port(), toSecond.port()));
            spec.setReadAllMembers("true");
            spec.setMaximumRetries("5");
            spec.setInitialState(state);
            spec.setStateRetention(retention);
            spec.setAddressTimeout(addressTimeout);
            spec.setRecoveryInterval("1");
            spec.setRecoveryRetries("1000");
        });
    }

    private void putOnBoth(String queue) throws MQException {
        sender.put(queue, Sender.text("first"));
        try (Sender other = new Sender(second.port())) {
            other.put(queue, Sender.text("second"));
        }
    }

    private void awaitListed(String... queueManagers) {
        await().untilAsserted(() -> assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::queueManager)
                .containsExactlyInAnyOrder(queueManagers));
    }

    @Test
    void oneResendTakesEachMessageBackOnItsOwnMember() throws Exception {
        deploy("STARTED", "60");
        putOnBoth("ORDERS");
        awaitListed("QM1", "QM2");
        fixed = true;

        JobStatus job = run(request(RESEND, EVERYTHING, ""));

        assertThat(job).extracting(JobStatus::state, JobStatus::done).containsExactly(JobState.DONE, 2);
        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrder("first", "second"));
        assertThat(depth("BOQ") + second.queue("BOQ").depth()).isZero();
    }

    @Test
    void aStoppedPortIsReadyToStartOnceNoMemberHasItsMessage() throws Exception {
        second.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        deploy("STARTED", "60");
        try (Sender other = new Sender(second.port())) {
            other.put("ORDERS", Sender.text("poison"));
        }
        ListenerPortMXBean port = awaitStopByPoison();
        assertThat(List.of(traitsAfterPoll(port), traitsAfterPoll(port))).noneMatch(all -> all.contains("GONE"));

        await().ignoreExceptions().untilAsserted(() -> second.mqsc("CLEAR QLOCAL(ORDERS)"));

        await().until(() -> traitsAfterPoll(port).contains("MESSAGE_GONE"));
    }

    @Test
    void afterARestartEveryMemberMustHaveBeenAskedForThatMessage() throws Exception {
        adapter.setStateDirectory(directory.resolve("state").toString());
        retention = "ALL";
        second.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        deploy("STARTED", "60");
        try (Sender other = new Sender(second.port())) {
            other.put("ORDERS", Sender.text("poison"));
        }
        awaitStopByPoison();
        undeploy("ORDERS");
        sender.put("ORDERS", Sender.text("good"));
        toSecond.refuse(true);
        deploy("STARTED", "60");
        ListenerPortMXBean port = awaitStopByPoison();
        port.browseMessages("INPUT", 1);
        assertThat(List.of(traitsAfterPoll(port), traitsAfterPoll(port))).noneMatch(all -> all.contains("GONE"));

        toSecond.refuse(false);
        await().until(() -> port.browseMessages("INPUT", 2).size() == 2);
        assertThat(List.of(traitsAfterPoll(port), traitsAfterPoll(port))).noneMatch(all -> all.contains("GONE"));
        await().ignoreExceptions().untilAsserted(() -> second.mqsc("CLEAR QLOCAL(ORDERS)"));

        await().until(() -> traitsAfterPoll(port).contains("MESSAGE_GONE"));
    }

    private static ListenerPortMXBean awaitStopByPoison() {
        return await().until(() -> Ports.port("LP.ORDERS"),
                known -> known.getStoppedBy().equals("POISON") && known.getState().equals("STOPPED"));
    }

    private static String traitsAfterPoll(ListenerPortMXBean port) {
        port.refreshWatchedQueues(0, 10_000);
        return port.getStatus().get("traits");
    }

    @Test
    void aPortThatNeverRanListsDeletesAndRestoresOnBothMembers() throws Exception {
        System.setProperty(TRASH_QUEUE, "OTHER");
        deploy("STOPPED", "60");
        putOnBoth("BOQ");
        awaitListed("QM1", "QM2");

        JobStatus delete = run(request(DELETE, EVERYTHING, ""));
        assertThat(List.of(depth("OTHER"), second.queue("OTHER").depth())).containsExactly(1, 1);
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).done()).isEqualTo(2);

        assertThat(List.of(depth("BOQ"), second.queue("BOQ").depth())).containsExactly(1, 1);
    }

    @Test
    @Tag("console")
    void aFrozenMemberIsNamedByTheListsTheProblemAndTheEvents() throws Exception {
        deploy("STARTED", "2");
        ListenerPortMXBean port = Ports.awaitState("LP.ORDERS", "STARTED");
        putOnBoth("BOQ");
        awaitListed("QM1", "QM2");
        await().untilAsserted(() -> assertThat(MemberView.of(MBEANS, "LP.ORDERS")).extracting(MemberView::state)
                .containsExactly("READING", "READING"));

        toSecond.silent(true);

        String member = "member QM2 at 127.0.0.1(" + toSecond.port() + ")";
        await().untilAsserted(() -> {
            assertThat(MemberView.notListed(MemberView.of(MBEANS, "LP.ORDERS"))).singleElement().asString()
                    .contains("incomplete", member);
            assertThat(port.getProblem()).contains(member);
            assertThat(port.getHistory()).anyMatch(entry -> entry.getId().equals("BSTP2014W")
                    && entry.getText().contains(member));
        });
        messages.refresh();
        await().untilAsserted(() -> assertThat(messages.overview().freshness().warnings())
                .anyMatch(warning -> warning.contains(member)));
    }
}
