// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueSession;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** What the jobs know of the trash queues. Asking for a job throws while the journal is unavailable. */
public interface TrashContents {

    /**
     * The job that has put a message on a trash queue.
     *
     * @param port where the message failed; empty if that is unknown
     * @param from the queue that it was on
     */
    record Keeper(String job, boolean isEdit, String port, String from, Instant until) {
    }

    /** Returns the queues that may hold the port's deleted messages. They need not exist. */
    List<String> queuesOf(PortQueues port);

    /** Returns the jobs by the messages' names. A message that no job keeps is absent. */
    Map<String, Keeper> keepers(QueueSession session, String queue, List<String> names);
}
