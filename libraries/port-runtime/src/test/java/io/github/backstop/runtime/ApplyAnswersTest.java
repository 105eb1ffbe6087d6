// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.rules.PortKind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.QuietPortLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what Apply answers with the values that the port then runs with. */
@ExtendWith(QuietPortLog.class)
class ApplyAnswersTest {

    private static final int FORMER = 900;
    private static final int NEW = 600;
    private static final Exception REFUSAL = new InvalidPropertyException("retryFor", "600", "more");

    /** What happens while Apply waits for a delivery. */
    enum Wait { COMMIT, TIMEOUT, FAILURE, STOP, LOST_CONNECTION }

    /** What the next consumer meets. */
    enum Next { OPENS, REFUSAL, NO_CONNECTION, LOSS_WHILE_OPENING }

    record Cell(PortKind.Source source, Wait waiting, Next next) { }

    private int retryFor = FORMER;

    static Stream<Cell> cells() {
        return Stream.of(PortKind.Source.QUEUE, PortKind.Source.DURABLE_SUBSCRIPTION, PortKind.Source.IBM_ADAPTER)
                .flatMap(source -> Stream.of(Wait.values()).flatMap(wait -> Stream.of(Next.values())
                        .map(next -> new Cell(source, wait, next))))
                // a wrapped adapter is closed during the wait
                .filter(cell -> cell.source() != PortKind.Source.IBM_ADAPTER || cell.waiting() != Wait.LOST_CONNECTION);
    }

    private PortSettings saved() {
        return PortSettings.builder().set("retryFor", String.valueOf(retryFor), SettingSource.ADMIN_OBJECT)
                .set("drainTimeout", "0", SettingSource.ADMIN_OBJECT).build();
    }

    @ParameterizedTest
    @MethodSource("cells")
    void theAnswerNamesTheValuesThatThePortRunsWith(Cell cell) {
        PortFixture fixture = new PortFixture(builder -> builder.settings(this::saved)
                .kind(new PortKind(cell.source(), false, false, false))
                .store(new SettingsStore(Optional.of(this::saved), () -> true, ""))).open();
        retryFor = NEW;
        prepare(fixture, cell.next());
        if (cell.waiting() == Wait.TIMEOUT && cell.next() == Next.NO_CONNECTION) {
            fixture.delegate.failNext(new IOException("down")); // or it would be back between two tries of an attempt
        }

        SettingsChange.Result answer = apply(fixture, cell.waiting());
        if (cell.waiting() == Wait.STOP) {
            fixture.start();
        }
        for (int minute = 0; minute < 4; minute++) {
            fixture.time.advance(Duration.ofMinutes(1));
            fixture.work.runAll();
        }

        assertThat(fixture.port.snapshot().settings().retryFor()).as(answer.text())
                .hasSeconds(announced(answer.text(), cell.next()));
        assertThat(fixture.port.state().stoppedBy())
                .isEqualTo(cell.waiting() == Wait.STOP && cell.next() == Next.REFUSAL ? StoppedBy.CONFIGURATION : null);
        assertThat(answer.done()).as("other servers follow")
                .isEqualTo(cell.waiting() == Wait.COMMIT ? cell.next() == Next.OPENS : cell.waiting() != Wait.TIMEOUT);
    }

    private static int announced(String answer, Next next) {
        if (answer.startsWith("Applied") || answer.contains("next start applies")) {
            return NEW;
        } else if (answer.contains("next attempt applies")) {
            return next == Next.REFUSAL && answer.contains("goes back") ? FORMER : NEW;
        }
        assertThat(answer).containsAnyOf("former values were restored", "keeps the former values");
        boolean reconnects = answer.contains("already closed") && next != Next.OPENS;
        return reconnects && answer.contains("until it next starts or reconnects") ? NEW : FORMER;
    }

    private static void prepare(PortFixture fixture, Next next) {
        if (next == Next.REFUSAL) {
            fixture.delegate.failNext(REFUSAL);
        } else if (next != Next.OPENS) {
            fixture.delegate.failNext(new IOException("down"), new IOException("down"));
        }
        if (next == Next.LOSS_WHILE_OPENING) {
            fixture.delegate.failNext(new IOException("down"));
            fixture.delegate.duringNextActivation(() -> fixture.port.connectionLost(new IOException("reset")));
        }
    }

    private static SettingsChange.Result apply(PortFixture fixture, Wait wait) {
        Delivery delivery = (Delivery) fixture.port.enter();
        delivery.started("ID:1", 1, false);
        CompletableFuture<SettingsChange.Result> result = new SettingsChange(fixture.port).apply(false);
        if (wait == Wait.TIMEOUT) {
            fixture.work.runAll();
        } else if (wait == Wait.STOP) {
            assertThat(fixture.port.stop()).isNotDone();
        } else if (wait == Wait.LOST_CONNECTION) {
            fixture.port.connectionLost(new IOException("reset"));
        }
        delivery.completed(wait == Wait.FAILURE ? DeliveryOutcome.ROLLED_BACK : DeliveryOutcome.COMMITTED, null);
        fixture.work.runAll();
        assertThat(result).isCompleted();
        return result.join();
    }
}
