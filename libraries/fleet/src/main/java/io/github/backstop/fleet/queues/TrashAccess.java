// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.port.management.Described;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.util.List;

/** What a session on IBM MQ can do with a trash queue. The adapter's MXBean documents each call. */
public final class TrashAccess {
    private static final int NAMES_PER_CALL = 200;

    private final QueueAccessMXBean access;
    private final String session;

    TrashAccess(QueueAccessMXBean access, String session) {
        this.access = access;
        this.session = session;
    }

    public String problem(String queue) {
        return access.trashProblem(session, queue);
    }

    public List<Described> descriptors(String queue, List<String> names) {
        return Sql.partition(names, NAMES_PER_CALL).stream()
                .flatMap(some -> access.descriptors(session, queue, some).stream()).toList();
    }

    public TransferResult moveAs(Transfer transfer, Descriptor descriptor) {
        return access.moveAs(session, transfer, descriptor);
    }

    public TransferResult editAndKeep(Transfer transfer, byte[] body, String trash, Descriptor descriptor) {
        return access.editAndKeep(session, transfer, body, trash, descriptor);
    }
}
