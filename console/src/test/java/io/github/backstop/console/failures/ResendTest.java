// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResendTest extends Incident {
    @Test
    void aGroupIsProcessedOnceEachAndInOrder() throws Exception {
        startedPort("ORDERS", 5);
        sender.put("ORDERS", 30, i -> Sender.jms("ORDERS", "", (i % 3 == 0 ? "price " : "stock ") + i));
        awaitDepth("BOQ", 30);
        list(MessageQuery.ALL);
        MessageQuery group = MessageQuery.of("", messages.groups("").groups().get(0).id());
        List<String> ids = list(group).stream().map(FailedMessage::messageId).toList();
        List<String> expected = bodies("BOQ").stream().filter(body -> body.startsWith("stock")).toList();
        fixed = true;

        JobStatus job = run(request(RESEND, new Selection.Matching(group, Optional.empty()), ""));

        assertThat(job).extracting(JobStatus::state, JobStatus::done, JobStatus::note)
                .containsExactly(JobState.DONE, 20, "");
        await().untilAsserted(() -> assertThat(processed).isEqualTo(expected));
        assertThat(messages.groups("").total()).isEqualTo(10);
        assertThat(auditedIds("resent from BOQ to ORDERS")).containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void itStopsWhenItsFirstMessagesFailAgain() throws Exception {
        startedPort("ORDERS", 5);
        sender.put("BOQ", 40, i -> Sender.jms("ORDERS", "", "stock " + i));

        JobStatus job = run(resendTo("LP.ORDERS", EVERYTHING));

        assertThat(job.state()).isEqualTo(JobState.STOPPED);
        assertThat(job.done()).isBetween(5, 10);
        assertThat(job.note()).startsWith("At least ").contains("failed again");
        awaitDepth("BOQ", 40);
        assertThat(bodies("BOQ")).doesNotHaveDuplicates();
    }

    @Test
    void itReportsWhatBecameOfEachMessageAndGoesOnPastScatteredFailures() throws Exception {
        fixed = true;
        startedPort("ORDERS", 5);
        sender.put("BOQ", 40, i -> Sender.jms("ORDERS", "", (i % 8 == 7 ? "hopeless " : "stock ") + i));

        JobStatus job = run(resendTo("LP.ORDERS", EVERYTHING));

        assertThat(job.state()).isEqualTo(JobState.DONE);
        await().untilAsserted(() -> assertThat(jobs.status(job.id()))
                .extracting(JobStatus::processed, JobStatus::failedAgain, JobStatus::waiting)
                .containsExactly(35, 5, 0));
    }

    @Test
    @Tag("slow")
    void itStopsOnALaterRunOfFailuresAndCanBeResumed() throws Exception {
        fixed = true;
        startedPort("ORDERS", 5);
        sender.put("BOQ", 112, i -> Sender.jms("ORDERS", "", (i < 12 ? "stock " : "hopeless ") + i));

        JobStatus job = run(new JobRequest(RESEND, EVERYTHING, "ORDERS", 0, 5, false, false));

        assertThat(job.state()).isEqualTo(JobState.STOPPED);
        assertThat(job.note()).contains("consecutive messages resent to ORDERS failed again");
        assertThat(job.done()).isBetween(22, 111);
        await().untilAsserted(() -> assertThat(jobs.status(job.id()))
                .extracting(JobStatus::processed, JobStatus::failedAgain, JobStatus::waiting)
                .containsExactly(12, job.done() - 12, 0));
        assertThat(end(jobs.resume(job.id(), OPERATOR)).done()).isGreaterThan(job.done());
        assertThat(processed).hasSize(12);
    }

    @Tag("console")
    @ParameterizedTest
    @ValueSource(strings = {"BOQ", "SHARED"})
    void twinsThatFailOnAnotherPortDoNotStopIt(String twinsBackoutQueue) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(RETURNS) BOTHRESH(2) BOQNAME(" + twinsBackoutQueue + ")");
        AtomicBoolean twinsMoved = new AtomicBoolean();
        activate("REFUNDS", "REFUNDS", spec -> { }, (message, transaction) -> await().untilTrue(twinsMoved));
        Ports.awaitState("LP.REFUNDS", "STARTED");
        for (int i = 0; i < 12; i++) {
            sender.putCopy("SHARED", Sender.jms("REFUNDS", "", "order " + i));
            sender.putCopy("RETURNS", Sender.jms("REFUNDS", "", "order " + i));
        }
        JobStatus job = jobs.start(request(RESEND, EVERYTHING, "REFUNDS"), OPERATOR);
        awaitDepth("SHARED", 2);

        failure = body -> {
            journal.flush(); // so that a twin's first failure is known before its move
            return new IllegalStateException("sold out");
        };
        startedPort("RETURNS", 5);
        awaitDepth("RETURNS", 0);
        twinsMoved.set(true);

        assertThat(end(job)).extracting(JobStatus::state, JobStatus::done, JobStatus::failedAgain)
                .containsExactly(JobState.DONE, 12, 0);
    }

    @Test
    void itStopsWhenOneMessageStopsThePort() throws Exception {
        startedPort("ORDERS", 1);
        sender.put("BOQ", 40, i -> Sender.jms("ORDERS", "", "stock " + i));

        assertThat(run(resendTo("LP.ORDERS", EVERYTHING)).state()).isEqualTo(JobState.STOPPED);
        assertThat(depth("BOQ")).isGreaterThanOrEqualTo(30);
    }

    @Test
    void itStopsWhenMessagesComeBackFromAConsumerElsewhere() throws Exception {
        stoppedPort("ORDERS");
        queueManager.mqsc("DEFINE QALIAS(BOOMERANG) TARGET(DLQ)");
        sender.put("DLQ", 40, i -> Sender.withSharedId(Sender.dead(2053, "BOOMERANG", "", 0, Sender.text("order"))));

        JobStatus job = run(request(RESEND, EVERYTHING, ""));

        assertThat(job.state()).isEqualTo(JobState.STOPPED);
        assertThat(job.done()).isBetween(5, 10);
    }

    @Test
    void aStoppedPortGetsEverythingAndTheJobSaysThatNothingWasChecked() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 25, i -> Sender.withSharedId(Sender.jms("ORDERS", "", "order " + i)));
        List<String> before = bodies("BOQ");

        JobStatus job = jobs.start(request(RESEND, EVERYTHING, "ORDERS"), OPERATOR);
        await().until(() -> {
            advance(Duration.ofSeconds(1));
            return depth("BOQ") == 0;
        });

        assertThat(end(job).note()).contains("without that check");
        assertThat(jobs.status(job.id()).waiting()).isEqualTo(25);
        assertThat(jobs.status(job.id()).checkedAt()).isPresent();
        assertThat(bodies("ORDERS")).isEqualTo(before);
    }

    @Test
    void onASharedQueueEachGoesToItsOriginAndAnUnknownOneNeedsATarget() throws Exception {
        stoppedPort("ORDERS");
        stoppedPort("RETURNS");
        var refunds = startedPort("REFUNDS", 5);
        queueManager.mqsc("DEFINE QALIAS(RETURNS.IN) TARGET(RETURNS)\nDEFINE QLOCAL(ELSEWHERE) BOQNAME(SHARED)");
        sender.put("REFUNDS", Sender.text("known to the journal"));
        awaitDepth("SHARED", 1);
        refunds.stop();
        sender.put("SHARED", Sender.jms("RETURNS.IN", "", "by alias"), Sender.text("unknown"),
                Sender.jms("ELSEWHERE", "", "another server's"), Sender.jms("OTHER", "", "only claimed"));

        JobPlan plan = jobs.plan(request(RESEND, EVERYTHING, ""), OPERATOR);
        assertThat(plan.needsTarget()).isEqualTo(4);
        assertThat(plan.candidates()).containsExactly("ELSEWHERE", "OTHER", "REFUNDS", "RETURNS");
        assertThatThrownBy(() -> run(request(RESEND, EVERYTHING, ""))).hasMessageContaining("Name a target");
        assertThat(depth("SHARED")).isEqualTo(5);

        assertThat(run(request(RESEND, EVERYTHING, "RETURNS")).note()).contains("sent to OTHER, not to RETURNS");
        assertThat(bodies("REFUNDS")).containsExactly("known to the journal");
        assertThat(bodies("RETURNS")).containsExactly("by alias", "unknown");
        run(request(RESEND, EVERYTHING, "ELSEWHERE"));
        assertThat(bodies("ELSEWHERE")).containsExactly("another server's");
        assertThat(bodies("SHARED")).containsExactly("only claimed");
    }
}
