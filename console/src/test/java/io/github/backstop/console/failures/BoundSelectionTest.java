// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.fleet.queues.Action;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job or an export takes what the operator has seen and meant, and says what it leaves out. */
class BoundSelectionTest extends Incident {

    private static final MessageQuery OF_PORT = MessageQuery.of("LP.ORDERS", "");
    private static final Selection BY_PORT = new Selection.Matching(OF_PORT, Optional.empty());

    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    private void fail(String... orders) throws Exception {
        putFailed("ORDERS", "BOQ", orders.length, i -> orders[i]);
    }

    private static Selection confirmed(String code) {
        return new Selection.Matching(OF_PORT, Optional.empty(), code);
    }

    private String codeOfDryRun(int most) {
        return run(new JobRequest(DELETE, BY_PORT, "", most, 0, true, false)).confirm();
    }

    @ParameterizedTest
    @CsvSource({"RESEND, ''", "MOVE, OTHER", "DELETE, ''"})
    void aJobByPortLeavesAMessageOfUnknownOriginAloneAndSaysSo(Action action, String target) throws Exception {
        fail("order");
        assertThat(run(new JobRequest(action, BY_PORT, target, 0, 0, true, false)).complete()).isTrue();
        sender.put("BOQ", Sender.text("refund"));

        JobStatus job = run(request(action, BY_PORT, target));

        assertThat(bodies("BOQ")).containsExactly("refund");
        assertThat(job.done()).isOne();
        assertThat(job.complete()).isFalse();
        restartConsole(directory, directory);
        assertThat(jobs.status(job.id()).note()).contains("1 message of unknown origin on BOQ");
    }

    @Test
    void onlyTheOperatorCanGiveAMessageOfUnknownOriginToAPort() throws Exception {
        sender.put("BOQ", Sender.text("refund"));

        assertThatThrownBy(() -> run(request(RESEND, EVERYTHING, ""))).hasMessageContaining("not known")
                .hasMessageNotContaining("LP.ORDERS");
        assertThat(jobs.preview(BY_PORT, OPERATOR).ports()).containsExactly("");
        assertThat(bodies("ORDERS")).isEmpty();

        assertThat(run(resendTo("LP.ORDERS", BY_PORT)).complete()).isTrue();
        assertThat(bodies("ORDERS")).containsExactly("refund");
    }

    @Test
    void anotherMessageWithTheSameCountIsNotConfirmed() throws Exception {
        fail("seen");
        String code = codeOfDryRun(0);
        sender.take("BOQ");
        fail("unseen");

        assertThatThrownBy(() -> run(request(DELETE, confirmed(code), ""))).hasMessageContaining("differs");
        assertThatThrownBy(() -> run(request(DELETE, confirmed("1"), ""))).hasMessageContaining("A count does not");
        assertThatThrownBy(() -> contents.export(confirmed(code), "backstop", file, OPERATOR))
                .hasMessageContaining("differs");
        assertThat(bodies("BOQ")).containsExactly("unseen");

        assertThat(run(request(DELETE, confirmed(codeOfDryRun(0)), "")).complete()).isTrue();
        assertThat(bodies("BOQ")).isEmpty();
    }

    @Test
    void theCodeOfAPartConfirmsNoMoreAndTheCodeOfAllConfirmsAPart() throws Exception {
        fail("a", "b", "c");
        String ofOne = codeOfDryRun(1);

        assertThatThrownBy(() -> run(request(DELETE, confirmed(ofOne), ""))).hasMessageContaining("differs");
        run(new JobRequest(DELETE, confirmed(ofOne), "", 1, 0, false, true));
        run(new JobRequest(DELETE, confirmed(codeOfDryRun(0)), "", 1, 0, false, true));

        assertThat(bodies("BOQ")).containsExactly("c");
    }

    @Test
    void aPagesConfirmationSparesArrivalsAndIsRefusedOnceAMessageHasLeft() throws Exception {
        fail("a", "b");
        Preview seen = jobs.plan(request(MOVE, BY_PORT, ""), OPERATOR).messages();
        Selection bound = new Selection.Matching(OF_PORT, Optional.of(seen.asOf()), seen.code());
        assertThat(seen.first()).isEqualTo(list(OF_PORT));
        assertThat(seen.queues()).containsExactly("BOQ");
        advance(Duration.ofSeconds(1));
        fail("late");
        assertThat(run(new JobRequest(MOVE, bound, "OTHER", 0, 0, true, false)).done()).isEqualTo(2);

        sender.take("BOQ");

        assertThatThrownBy(() -> run(request(MOVE, bound, "OTHER"))).hasMessageContaining("now has 1 message");
        assertThat(bodies("BOQ")).containsExactly("b", "late");
    }

    @Test
    void aJobSearchesAgain() throws Exception {
        MessageQuery customer = MessageQuery.ALL.withContent("", "Baker", "");
        fail("Baker 1", "Clark");
        assertThat(list(customer)).hasSize(1);
        fail("Baker 2");

        JobStatus job = run(request(MOVE, new Selection.Matching(customer, Optional.empty()), "OTHER"));

        assertThat(bodies("OTHER")).containsExactly("Baker 1", "Baker 2");
        assertThat(job.complete()).isTrue();
    }

    @Test
    void idsAreConfirmedByTheirNumberAndAnUnknownOneIsRefused() throws Exception {
        fail("a");
        String id = list(OF_PORT).get(0).id();

        assertThatThrownBy(() -> run(request(MOVE, new Selection.Ids(List.of(id, "ID:" + "33".repeat(24))), "OTHER")))
                .isInstanceOf(NoSuchElementException.class).hasMessageContaining("ID:3333");
        assertThatThrownBy(() -> run(request(DELETE, new Selection.Ids(List.of(id), "2"), "")))
                .hasMessageContaining("differs");
        assertThat(run(request(DELETE, new Selection.Ids(List.of(id), "1"), "")).complete()).isTrue();
    }

    @Test
    void anExportThatMissesATickedMessageSaysSo() throws Exception {
        fail("a", "b", "c");
        Selection ticked = ids(list(OF_PORT));
        assertThat(contents.export(ticked, "backstop", new ByteArrayOutputStream(), OPERATOR)).isEqualTo(3);
        sender.take("BOQ");

        // If the index has noticed, the id is unknown. Otherwise the export finds out.
        assertThatThrownBy(() -> contents.export(ticked, "backstop", file, OPERATOR))
                .hasMessageFindingMatch("1 message of 3 had left|is not on a backout");
        assertThatThrownBy(() -> contents.exportQueue(new QueueRange("LP.ORDERS", "BOQ", "ID:" + "33".repeat(24), 0),
                "backstop", file, OPERATOR)).hasMessageContaining("is not on queue BOQ");
    }

    @Test
    void aQueueThatCannotBeReadMakesAJobIncompleteUnlessItIsNotMeant() throws Exception {
        fail("a");
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "", 0, Sender.text("letter")));
        queueManager.mqsc("ALTER QLOCAL(DLQ) GET(DISABLED)");
        Selection backedOut = new Selection.Matching(new MessageQuery("LP.ORDERS", "", "BACKOUT", "", "", "",
                Optional.empty(), Optional.empty(), "", "", ""), Optional.empty());

        JobStatus ofPort = run(new JobRequest(RESEND, BY_PORT, "", 0, 0, true, false));

        assertThat(ofPort.complete()).isFalse();
        assertThat(ofPort.note()).contains("Cannot read DLQ");
        assertThat(run(request(RESEND, backedOut, "")).complete()).isTrue();
    }
}
