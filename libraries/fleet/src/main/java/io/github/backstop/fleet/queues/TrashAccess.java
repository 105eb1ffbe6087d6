// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.util.List;
import javax.management.ReflectionException;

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
        try {
            return access.trashProblem(session, queue);
        } catch (PortRefusedException e) {
            if (e.getCause() instanceof ReflectionException) {
                return "the port's adapter is older than the console";
            }
            throw e;
        }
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
