// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.jms.Session;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** A stateless bean serves its next caller while the server completes the last one's transaction without XA. */
class LocalCompletionTest extends OutboundFixture {

    @Test
    void theNextCallWaitsUntilTheWorkIsUndone() throws Exception {
        Session session = factory.createConnection().createSession();
        PhysicalConnection physical = ((ManagedMqConnection) container.last()).physical();
        LocalTransaction local = container.last().getLocalTransaction();
        local.begin();
        send(session, "undone");

        List<FutureTask<Integer>> inTurn = physical.exclusively(() -> List.of(blocked(() -> {
            local.rollback();
            return 0;
        }), blocked(() -> physical.exclusively(() -> {
            int depth = queueManager.queue("OUT").depth();
            physical.session(Mode.LOCAL).commit(); // as a context's receive does outside transactions
            return depth;
        }))));

        assertThat(inTurn.get(1).get()).as("uncommitted messages that the next call finds").isZero();
        inTurn.get(0).get();
        assertThat(drain()).isEmpty();
    }

    @Test
    void aCommitWhoseWorkThePoolHasRolledBackFails() throws Exception {
        Session session = factory.createConnection().createSession();
        LocalTransaction local = container.last().getLocalTransaction();
        local.begin();
        local.commit(); // nothing was lost
        local.begin();
        send(session, "lost");
        container.last().cleanup();

        assertThatThrownBy(local::commit).isInstanceOf(LocalTransactionException.class)
                .hasMessageContaining("rolled its work back");
    }

    private static FutureTask<Integer> blocked(Callable<Integer> work) {
        FutureTask<Integer> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "application");
        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);
        return task;
    }
}
