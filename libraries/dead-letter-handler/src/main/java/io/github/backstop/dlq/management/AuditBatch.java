// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import io.github.backstop.dlq.Outcome;
import io.github.backstop.dlq.Redrive;
import java.util.ArrayList;
import java.util.List;

/** Passes the ids of one action to the audit in batches, so that they do not flood the port's history. */
final class AuditBatch implements AutoCloseable {
    private static final int SIZE = 100;

    private final Audit audit;
    private final String operator;
    private final String text;
    private final List<String> ids = new ArrayList<>();

    AuditBatch(Audit audit, String operator, String text) {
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
        if (!ids.isEmpty()) {
            audit.record(operator, text, List.copyOf(ids));
            ids.clear();
        }
    }

    @Override
    public void close() {
        flush();
    }
}
