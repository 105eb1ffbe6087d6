// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import io.github.backstop.dlq.Departure;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Passes what one run of a rules table has done to the audit, in a batch for each rule and target. */
final class RulesAudit implements AutoCloseable {
    private final Audit audit;
    private final String operator;
    private final Instant began = Instant.now();
    private final Map<String, AuditBatch> byText = new LinkedHashMap<>();

    RulesAudit(Audit audit, String operator) {
        this.audit = audit;
        this.operator = operator;
    }

    void add(Departure departure) {
        byText.computeIfAbsent(departure.text(), text -> new AuditBatch(audit, operator, text, true, began))
                .add(departure.messageId());
    }

    @Override
    public void close() {
        byText.values().forEach(AuditBatch::close);
    }
}
