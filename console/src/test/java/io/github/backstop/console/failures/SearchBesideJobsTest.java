// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import java.nio.file.Files;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A job runs on one console while another has read the input queue, and not yet the others. */
@Tag("slow")
class SearchBesideJobsTest extends Incident {
    private final AtomicReference<Runnable> afterTheInputQueue = new AtomicReference<>();
    private volatile JobStatus job;
    private TestServer console;
    private int scans;

    @BeforeEach
    void openConsole() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS", Sender.text("waiting"));
        putFailed("ORDERS", "BOQ", 2, i -> "ORD-471" + i);
        console = new TestServer(WatchedCalls.of(operation -> { }, this::interfere), journal,
                Files.createDirectory(directory.resolve("second")));
    }

    @AfterEach
    void closeConsole() {
        console.failures.close();
        console.fleet.close();
    }

    /** The search's own thread reads the input queue first, and its second scan finds the end. */
    private void interfere(String operation) {
        if (operation.equals("scan") && Thread.currentThread().getName().endsWith("-job") && ++scans == 2) {
            afterTheInputQueue.get().run();
        }
    }

    private SearchResult searchDuring(JobRequest request) {
        afterTheInputQueue.set(() -> job = run(request));
        return ScatteredOrder.search(console, "", "ORD-4711", OPERATOR);
    }

    @Test
    void itNamesTheResendThatHasCarriedTheMessagePastIt() {
        SearchResult result = searchDuring(request(Action.RESEND, EVERYTHING, ""));

        assertThat(ScatteredOrder.hits(result)).isEmpty();
        assertThat(result.unread()).singleElement().asString().contains(job.id(), "Search again");
    }

    @Test
    void neitherADryRunNorAJobThatEndedBeforeItIsNamed() {
        run(request(Action.DELETE, ids(list(MessageQuery.ALL).subList(0, 1)), ""));

        SearchResult result = searchDuring(new JobRequest(Action.RESEND, EVERYTHING, "", 0, 0, true, false));

        assertThat(job.done()).isOne();
        assertThat(ScatteredOrder.hits(result)).hasSize(1);
        assertThat(result.unread()).isEmpty();
    }
}
