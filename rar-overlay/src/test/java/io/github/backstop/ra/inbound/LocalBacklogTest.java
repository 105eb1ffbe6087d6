// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** localTransaction=true. */
@Tag("adapter")
class LocalBacklogTest extends ReplyingSite {

    private final AtomicBoolean happened = new AtomicBoolean();

    /** Replies, and does more in the first delivery that has no XA branch. */
    private TestBean replying(TestBean.Handler once) {
        return bean((message, transaction) -> {
            reply("OUT", message.getBody(String.class));
            if (isLocal() && !happened.getAndSet(true)) {
                once.handle(message, transaction);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"ASF, false, 2", "MARKING, false, 2", "ASF, true, 3"})
    void aMessageCostsAGetAndACommit(Consumers consumer, boolean replies, int roundTrips) throws Exception {
        TestBean bean = bean((message, transaction) -> {
            if (replies) {
                reply("OUT", message.getBody(String.class));
            }
        });

        deliver(bean, consumer.with(spec -> spec.setLocalTransaction("true")), numbered(80));

        assertThat(roundTripsFor(1)).isEqualTo(roundTrips);
        assertThat(bean.bodies()).containsExactly(numbered(80));
        assertThat(site.bodies("OUT")).containsExactly(numbered(replies ? 80 : 0));
    }

    @ParameterizedTest
    @CsvSource({"rollback, 1", "timeout, 1", "broken connection, 0"})
    void requestAndReplyGoBackTogether(String failure, int counted) throws Exception {
        TestBean bean = replying((message, transaction) -> {
            switch (failure) {
                case "rollback" -> transaction.setRollbackOnly();
                case "timeout" -> transaction.timeOut();
                default -> wire.cut();
            }
        });

        ListenerPortMXBean port = deliver(bean, spec -> {
            spec.setLocalTransaction("true");
            spec.setMaximumRetries("2");
        }, numbered(50));

        assertThat(happened).isTrue();
        assertThat(port.getRolledBack()).isEqualTo(counted);
        assertThat(site.bodies("OUT")).containsExactly(numbered(50));
        assertThat(site.depth("Q1")).isZero();
    }

    @Test
    void aSecondResourceRollsBackWithoutBlameAndThePortReturnsToXa() throws Exception {
        TestBean bean = bean((message, transaction) -> {
            reply("OUT", message.getBody(String.class));
            if (happened.get() || (isLocal() && !happened.getAndSet(true))) {
                write(message.getBody(String.class), transaction);
            }
        });
        try (AdapterLog log = new AdapterLog()) {
            ListenerPortMXBean port = deliver(bean, spec -> spec.setLocalTransaction("true"), numbered(50));

            assertThat(port.getRolledBack()).isZero();
            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP2801W") && line.contains("second resource"));
        }
        String[] all = numbered(50);
        List<String> redelivered = bean.seen().stream().filter(TestBean.Seen::redelivered).map(TestBean.Seen::body)
                .toList();
        assertThat(redelivered).hasSize(1);
        assertThat(rows).isEqualTo(List.of(all).subList(Integer.parseInt(redelivered.get(0)), all.length));
        assertThat(site.bodies("OUT")).containsExactly(all);
    }

    @ParameterizedTest
    @ValueSource(strings = {"second resource", "threshold of 1"})
    void whereItCouldHarmAGoodMessageNoLocalTransactionBegins(String why) throws Exception {
        boolean writes = why.startsWith("second");
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + (writes ? 3 : 1) + ")");
        TestBean bean = bean((message, transaction) -> {
            if (writes) {
                write("row", transaction);
            }
        });
        try (AdapterLog log = new AdapterLog()) {
            deliver(bean, spec -> spec.setLocalTransaction("true"), numbered(30));

            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP2801W") && line.contains(why));
        }
        assertThat(bean.seen()).noneMatch(TestBean.Seen::redelivered);
        assertThat(calls(Verb.XA_COMMIT)).hasSizeGreaterThanOrEqualTo(30);
    }

    @Test
    void itIsRefusedWithNonAsfTimeout() {
        assertThatThrownBy(() -> start(bean((message, transaction) -> { }),
                Consumers.NON_ASF.with(spec -> spec.setLocalTransaction("true"))))
                .hasMessageContaining("localTransaction=true");
    }
}
