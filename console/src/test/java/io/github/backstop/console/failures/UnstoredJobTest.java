// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.queues.Action;
import org.junit.jupiter.api.Test;

/** Jobs on an embedded journal that answers reads and refuses writes, as on a full disk. */
class UnstoredJobTest extends Incident {

    @Test
    void aResendRunsThoughItsJobCannotBeWritten() throws Exception {
        startedPort("ORDERS", 5);
        sender.put("ORDERS", Sender.text("one"));
        awaitDepth("BOQ", 1);
        assertThat(list(MessageQuery.ALL)).hasSize(1);
        journal.database().transaction(connection ->
                Sql.update(connection, "alter table backstop_job add constraint no_room check (total < 0)"));
        fixed = true;

        JobStatus job = run(request(Action.RESEND, EVERYTHING, ""));

        assertThat(job.state()).isEqualTo(JobState.DONE);
        await().untilAsserted(() -> assertThat(processed).containsExactly("one"));
    }
}
