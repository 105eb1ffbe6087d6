// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.support.AdapterTime;
import jakarta.jms.JMSException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The hand-off between the client's thread and the threads that deliver. */
class SessionPoolTest {
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final SessionPool pool = new SessionPool(open::get);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    private static PooledSession session() throws JMSException {
        return new PooledSession(null, null, null, false, null, AdapterTime.SYSTEM);
    }

    private void fill(int sessions) throws JMSException {
        for (int i = 0; i < sessions; i++) {
            pool.add(session());
        }
    }

    @Test
    void aReturnThatMeetsAWaiterWakesIt() throws Exception {
        fill(3);
        int rounds = 20_000;
        AtomicInteger given = new AtomicInteger();
        Set<PooledSession> out = Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
        Future<?> client = threads.submit(() -> {
            for (int i = 0; i < rounds; i++) {
                PooledSession session = pool.take().orElseThrow();
                assertThat(out.add(session)).as("handed out twice").isTrue();
                threads.execute(() -> {
                    out.remove(session);
                    given.incrementAndGet();
                    pool.giveBack(session);
                });
                pool.awaitIdle();
            }
            return null;
        });
        client.get(60, TimeUnit.SECONDS);
        await().until(given::get, count -> count == rounds);
    }

    @Test
    void aWaiterIsLetGoWithAnExceptionWhenThePoolCloses() throws Exception {
        fill(1);
        pool.take();
        Future<?> client = threads.submit(() -> {
            pool.take();
            return null;
        });
        pool.close();
        assertThatThrownBy(() -> client.get(60, TimeUnit.SECONDS)).hasCauseInstanceOf(JMSException.class);
    }

    @Test
    void aClosedGateKeepsTheClientFromAskingForTheNextMessage() throws Exception {
        fill(1);
        open.set(false);
        Future<?> client = threads.submit(() -> {
            pool.awaitIdle();
            return null;
        });
        pool.close();
        assertThatThrownBy(() -> client.get(60, TimeUnit.SECONDS)).hasCauseInstanceOf(JMSException.class);
    }

    @Test
    void theLastToLeaveIsToldSoExactlyOnceInWhateverOrder() throws Exception {
        for (int round = 0; round < 500; round++) {
            SessionPool each = new SessionPool(() -> true);
            each.add(session());
            each.add(session());
            PooledSession one = each.take().orElseThrow();
            PooledSession two = each.take().orElseThrow();
            each.close();
            Future<Boolean> first = threads.submit(() -> each.giveBack(one));
            Future<Boolean> second = threads.submit(() -> each.giveBack(two));
            Future<Boolean> consumer = threads.submit(each::drop);
            int last = (first.get() ? 1 : 0) + (second.get() ? 1 : 0) + (consumer.get() ? 1 : 0);
            assertThat(last).isEqualTo(1);
        }
    }

    @Test
    void aSessionThatIsDroppedCountsAsReturned() throws Exception {
        fill(1);
        pool.take();
        pool.close();
        assertThat(pool.drop()).as("the connection consumer is still open").isFalse();
        assertThat(pool.drop()).isTrue();
    }
}
