// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.OperatorAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes every message id of one action to the journal, in small batches. Not thread safe. */
final class AuditTrail implements AutoCloseable {
    private static final int BATCH = 100;

    private record Heading(String port, String text) {
    }

    private final Journal journal;
    private final Requester requester;
    private final Map<Heading, List<String>> pending = new LinkedHashMap<>();
    private int count;

    AuditTrail(Journal journal, Requester requester) {
        this.journal = journal;
        this.requester = requester;
    }

    void add(String port, String text, String messageId) {
        pending.computeIfAbsent(new Heading(port, text), any -> new ArrayList<>()).add(messageId);
        if (++count == BATCH) {
            flush();
        }
    }

    void add(FailedMessage message, String text) {
        add(message.port(), text, message.messageId());
    }

    void flush() {
        pending.forEach((heading, ids) ->
                journal.audit(new OperatorAction(requester.name(), heading.port(), "", heading.text(), ids)));
        pending.clear();
        count = 0;
    }

    @Override
    public void close() {
        flush();
    }
}
