// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.console.failures.Incident.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.dlq.QueueWork;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.testing.corpus.Failure;
import io.github.backstop.testing.corpus.Order;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Runs random queries, limits and actions on the failed corpus. After each, every queue must hold exactly the orders
 * that the generator expects there. Between them, another program takes orders and puts them back.
 */
final class CorpusOperator {
    private static final String TRASH_QUEUE = "backstop.messages.trashQueue";
    private static final int PRIORITIES = 10;

    private enum Step { EXPORT, DELETE, DRY_RUN, MOVE, UNDO, RESEND }

    private record Delete(String job, List<Order> orders) { }

    private final Incident incident;
    private final FailedCorpus failed;
    private final OtherProgram other;
    private final Random random;
    private final Runnable expireSearches;
    private final List<Order> present;
    private final List<Delete> deletes = new ArrayList<>();

    /** @param expireSearches ends the time for which a search's result is used again */
    CorpusOperator(Incident incident, long seed, int orders, Runnable expireSearches) throws Exception {
        this.incident = incident;
        this.expireSearches = expireSearches;
        incident.queueManager.mqsc("DEFINE QLOCAL(TRASH)");
        failed = new FailedCorpus(incident, seed, orders);
        other = new OtherProgram(incident.sender, failed.corpus);
        random = new Random(seed);
        present = new ArrayList<>(failed.corpus.orders());
    }

    /** Each round has one query of each kind. */
    void run(int rounds) throws Exception {
        System.setProperty(TRASH_QUEUE, "TRASH");
        try {
            checkCausesAndOrigins();
            int steps = 0;
            for (int round = 0; round < rounds; round++) {
                for (CorpusQuery.Kind kind : CorpusQuery.Kind.values()) {
                    changeFromOutside();
                    take(Step.values()[steps++ % Step.values().length], query(kind));
                }
            }
            while (!deletes.isEmpty()) {
                undo();
            }
            checkQueues();
            checkCausesAndOrigins();
        } finally {
            System.clearProperty(TRASH_QUEUE);
        }
    }

    /** Most changes leave the depths as they were. */
    private void changeFromOutside() throws Exception {
        List<Order> returning = other.taken();
        for (Order order : returning) {
            List<Order> neighbours = present.stream()
                    .filter(next -> FailedCorpus.place(next).equals(FailedCorpus.place(order))).toList();
            if (!neighbours.isEmpty() && random.nextInt(5) > 0) {
                takeFromOutside(any(neighbours));
            }
            other.putBack(order, random.nextInt(PRIORITIES));
            present.add(order);
        }
        if (returning.size() < 2) {
            takeFromOutside(any(present));
        }
        expireSearches.run();
        checkCausesAndOrigins();
    }

    private void takeFromOutside(Order order) throws Exception {
        other.take(order);
        present.remove(order);
    }

    private void checkCausesAndOrigins() {
        List<FailedMessage> rows = incident.list(MessageQuery.ALL);
        assertThat(rows).extracting(failed::orderOf).containsExactlyInAnyOrderElementsOf(present);
        Map<String, Failure> groups = new HashMap<>();
        for (FailedMessage row : rows) {
            Order order = failed.orderOf(row);
            assertThat(row.resendTarget()).as("origin of %s", order)
                    .isEqualTo(FailedCorpus.hasFailure(order) ? order.owner() : "");
            assertThat(row.origin()).isEqualTo(FailedCorpus.hasOrigin(order) ? order.owner() : "");
            if (FailedCorpus.hasFailure(order)) {
                assertThat(row.detail()).as("cause of %s", order).contains(order.exceptionText());
                assertThat(groups.computeIfAbsent(row.cause().variantId(), id -> order.failure()))
                        .as("group of %s", order).isEqualTo(order.failure());
            } else {
                assertThat(row.cause().isKnown()).as("cause of %s", order).isFalse();
            }
        }
    }

    private CorpusQuery query(CorpusQuery.Kind kind) {
        FailedMessage model = any(incident.list(MessageQuery.ALL));
        CorpusQuery query = CorpusQuery.like(failed.orderOf(model), model, kind);
        boolean byPort = kind == CorpusQuery.Kind.ALL || random.nextInt(3) == 0;
        return byPort ? query.ofPort(any(FailedCorpus.WITH_PORT)) : query;
    }

    private void take(Step step, CorpusQuery query) throws Exception {
        List<Order> listed = incident.list(query.query()).stream().map(failed::orderOf).toList();
        assertThat(listed).as("%s", query.query())
                .containsExactlyInAnyOrderElementsOf(present.stream().filter(query.means()).toList());
        Selection selection = new Selection.Matching(query.query(), Optional.empty());
        // Orders do not come back from a move or a resend, so those take few.
        boolean limited = step == Step.MOVE || step == Step.RESEND || listed.size() > present.size() / 4;
        int most = limited || random.nextBoolean() ? 1 + random.nextInt(3) : 0;
        List<Order> meant = listed.stream()
                .filter(order -> query.query().port().isEmpty() || FailedCorpus.hasFailure(order))
                .limit(most == 0 ? listed.size() : most).toList();
        switch (step) {
            case EXPORT -> export(selection, listed);
            case DRY_RUN -> run(new JobRequest(Action.DELETE, selection, "", most, 0, true, false), meant);
            case DELETE -> delete(new JobRequest(Action.DELETE, selection, "", most, 0, false, true), meant);
            case MOVE -> move(new JobRequest(Action.MOVE, selection, "OTHER", most, 0, false, false), meant);
            case RESEND -> resend(new JobRequest(Action.RESEND, selection, "", most, 0, false, false), meant);
            case UNDO -> {
                delete(new JobRequest(Action.DELETE, selection, "", most, 0, false, true), meant);
                undo();
            }
        }
        checkQueues();
    }

    private void export(Selection selection, List<Order> meant) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        assertThat(incident.contents.export(selection, any(List.of("backstop", "dmpmqmsg")), file, OPERATOR))
                .isEqualTo(meant.size());
        if (!meant.isEmpty()) {
            QueueWork.of("import", "OTHER", "", "", 0, 0).perform(incident.sender.connection(),
                    new ByteArrayInputStream(file.toByteArray()), "export", text -> { }, line -> { });
        }
        assertThat(failed.unchangedOn("OTHER")).containsExactlyInAnyOrderElementsOf(meant);
        empty("OTHER");
    }

    private void delete(JobRequest request, List<Order> meant) {
        JobStatus job = run(request, meant);
        present.removeAll(meant);
        if (!meant.isEmpty()) {
            deletes.add(new Delete(job.id(), meant));
        }
    }

    /** Other deletes stay on the trash queue, because undoing all of them would succeed by chance. */
    private void undo() {
        if (deletes.isEmpty()) {
            return;
        }
        Delete delete = deletes.remove(random.nextInt(deletes.size()));
        assertDone(incident.end(incident.jobs.undo(delete.job(), OPERATOR)), delete.orders());
        present.addAll(delete.orders());
        expireSearches.run();
    }

    private void move(JobRequest request, List<Order> meant) throws Exception {
        List<Order> before = failed.on("SHARED");
        run(request, meant);
        present.removeAll(meant);
        List<Order> moved = failed.unchangedOn("OTHER");
        assertThat(moved).containsExactlyInAnyOrderElementsOf(meant);
        assertThat(moved.stream().filter(before::contains).map(before::indexOf)).as("their order").isSorted();
        empty("OTHER");
    }

    private void resend(JobRequest request, List<Order> meant) throws Exception {
        int unknown = (int) meant.stream().filter(order -> !FailedCorpus.hasFailure(order)).count();
        assertThat(incident.jobs.plan(request, OPERATOR).needsTarget()).isEqualTo(unknown);
        if (unknown > 0) {
            return;
        }
        run(request, meant);
        present.removeAll(meant);
        for (String queue : List.of("REFUNDS", "RETURNS", "LEDGER", "ORDERS")) {
            assertThat(failed.on(queue)).as(queue).containsExactlyInAnyOrderElementsOf(
                    meant.stream().filter(order -> order.owner().equals(queue)).toList());
            empty(queue);
        }
    }

    private JobStatus run(JobRequest request, List<Order> meant) {
        assertThat(incident.jobs.plan(request, OPERATOR).count()).isEqualTo(meant.size());
        JobStatus job = incident.run(request);
        assertDone(job, meant);
        return job;
    }

    private static void assertDone(JobStatus job, List<Order> meant) {
        assertThat(job).extracting(JobStatus::state, JobStatus::total, JobStatus::done, JobStatus::refused)
                .as("%s for %s", job, meant).containsExactly(JobState.DONE, meant.size(), meant.size(), 0);
    }

    private void checkQueues() {
        Stream.of("SHARED", "DLQ").forEach(queue -> assertThat(failed.unchangedOn(queue)).as(queue)
                .containsExactlyInAnyOrderElementsOf(
                        present.stream().filter(order -> FailedCorpus.place(order).equals(queue)).toList()));
        assertThat(failed.unchangedOn("TRASH")).containsExactlyInAnyOrderElementsOf(
                deletes.stream().flatMap(delete -> delete.orders().stream()).toList());
    }

    private void empty(String queue) throws Exception {
        while (incident.depth(queue) > 0) {
            incident.sender.take(queue);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
