// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.port.management.Described;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What a session on IBM MQ can do with a trash queue. The adapter's MXBean documents each call. */
public final class TrashAccess {
    private static final int NAMES_PER_CALL = 200;
    /** Asking for an id costs as much as passing over this many messages. */
    private static final int PASSED_FOR_EACH_ID = 10;
    private static final int FEW_IDS = 10;

    private final QueueAccessMXBean access;
    private final String session;

    TrashAccess(QueueAccessMXBean access, String session) {
        this.access = access;
        this.session = session;
    }

    public String problem(String queue) {
        return access.trashProblem(session, queue);
    }

    public int room(String queue) {
        return access.trashRoom(session, queue);
    }

    /** Many MsgIds are found in one pass over the queue, and come in its order. */
    public List<Described> descriptors(String queue, List<String> names) {
        boolean manyIds = names.size() > FEW_IDS && names.stream().allMatch(name -> name.equals(messageId(name)));
        if (manyIds && (long) names.size() * PASSED_FOR_EACH_ID > access.depth(session, queue)) {
            return withIds(queue, Set.copyOf(names));
        }
        return Sql.partition(names, NAMES_PER_CALL).stream()
                .flatMap(some -> access.descriptors(session, queue, some).stream()).toList();
    }

    private List<Described> withIds(String queue, Set<String> ids) {
        List<Described> found = new ArrayList<>();
        access.seek(session, queue, "");
        for (List<Described> next = access.nextDescriptors(session, queue); !next.isEmpty();
                next = access.nextDescriptors(session, queue)) {
            next.stream().filter(message -> ids.contains(messageId(message.name()))).forEach(found::add);
        }
        return found;
    }

    private static String messageId(String name) {
        return name.split("-", 2)[0];
    }

    public TransferResult editAndKeep(Transfer transfer, byte[] body, String trash, Descriptor descriptor) {
        return access.editAndKeep(session, transfer, body, trash, descriptor);
    }
}
