// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.port.management.Described;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.util.List;
import java.util.stream.Stream;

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

    public List<Described> descriptors(String queue, List<String> names) {
        return Sql.partition(names, NAMES_PER_CALL).stream()
                .flatMap(some -> access.descriptors(session, queue, some).stream()).toList();
    }

    /** Returns whether a {@link #pass} costs less than asking for so many MsgIds. */
    public boolean isWorthAPass(String queue, int ids) {
        return ids > FEW_IDS && (long) ids * PASSED_FOR_EACH_ID > access.depth(session, queue);
    }

    /** Describes the whole queue, a few messages at a time. Nothing else may move its cursor meanwhile. */
    public Stream<List<Described>> pass(String queue) {
        access.seek(session, queue, "");
        return Stream.generate(() -> access.nextDescriptors(session, queue)).takeWhile(some -> !some.isEmpty());
    }

    public TransferResult editAndKeep(Transfer transfer, byte[] body, String trash, Descriptor descriptor) {
        return access.editAndKeep(session, transfer, body, trash, descriptor);
    }
}
