// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import io.github.backstop.dlq.Outcome;
import io.github.backstop.dlq.Redrive;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Passes the ids of one action to the audit in batches, so that they do not flood the port's history. */
final class AuditBatch implements AutoCloseable {
    private static final int SIZE = 100;

    private final Audit audit;
    private final String operator;
    private final String text;
    private final boolean moves;
    private final List<String> ids = new ArrayList<>();
    /** No message of the present batch was touched earlier. A unit of work can span two batches, so it lags by one. */
    private Instant began;
    private Instant flushed;

    /** @param moves whether the action takes its messages off their queue */
    AuditBatch(Audit audit, String operator, String text, boolean moves) {
        this(audit, operator, text, moves, Instant.now());
    }

    AuditBatch(Audit audit, String operator, String text, boolean moves, Instant began) {
        this.began = began;
        flushed = began;
        this.moves = moves;
        this.audit = audit;
        this.operator = operator;
        this.text = text;
    }

    void add(String messageId) {
        ids.add(messageId);
        if (ids.size() == SIZE) {
            flush();
        }
    }

    void addIfDone(Redrive.Step step) {
        if (step.outcome() != null && step.outcome().kind() == Outcome.Kind.DONE) {
            add(step.letter().messageId());
        }
    }

    private void flush() {
        if (ids.isEmpty()) {
            return;
        }
        if (moves) {
            audit.recordMove(operator, text, List.copyOf(ids), began);
        } else {
            audit.record(operator, text, List.copyOf(ids));
        }
        ids.clear();
        began = flushed;
        flushed = Instant.now();
    }

    @Override
    public void close() {
        flush();
    }
}
