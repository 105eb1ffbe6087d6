// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallBatchTest {
    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    private final CallBatch batch = new CallBatch();
    private final CompletableFuture<String> released = new CompletableFuture<>();
    private final long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);

    public interface EchoMXBean {
        String echo(String word);
    }

    @BeforeEach
    void register() throws JMException {
        EchoMXBean port = word -> switch (word) {
            case "hang" -> released.join();
            case "release" -> String.valueOf(released.complete("late"));
            case "refuse" -> throw new IllegalStateException("no");
            case "quote" -> throw Quoting.forJmx(Sentence.ofException(new IOException("Ms Adams")).between("no: ", ""));
            case "fail" -> throw new ArithmeticException("Ms Adams");
            default -> word;
        };
        jmx.registerMBean(new StandardMBean(port, EchoMXBean.class, true), name("orders"));
    }

    @AfterEach
    void release() {
        released.complete("too late");
    }

    @Test
    void allCallsTravelInOneRequest() throws JMException {
        List<CompletableFuture<Object[]>> replies = threeCalls();
        AtomicInteger requests = new AtomicInteger();

        batch.runOn(request -> {
            requests.incrementAndGet();
            return CallBatch.answer(request, jmx, Duration.ZERO);
        }, deadline);

        assertEachHasItsOwnEnding(replies);
        assertThat(requests).hasValue(1);
    }

    @Test
    void aLaneThatHangsHoldsUpNoOther() throws JMException {
        List<CompletableFuture<Object[]>> hanging = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            hanging.add(add("silent", "orders", "hang"));
        }
        hanging.add(add("healthy", "orders", "release"));

        batch.runOn(request -> CallBatch.answer(request, jmx, Duration.ZERO), deadline);

        assertThat(hanging).allMatch(CompletableFuture::isDone);
    }

    @Test
    void theTimeThatABatchHasWaitedCounts() throws JMException {
        List<CompletableFuture<Object[]>> replies = threeCalls();

        batch.runOn(request -> CallBatch.answer(request, jmx, Duration.ofMinutes(1)), deadline);

        assertThat(replies).noneMatch(CompletableFuture::isDone);
    }

    @ParameterizedTest
    @CsvSource({"quote, no: java.io.IOException", "fail, java.lang.ArithmeticException"})
    void anotherExceptionsTextArrivesInAFieldOfItsOwn(String word, String plain) throws JMException {
        CompletableFuture<Object[]> reply = add("a", "orders", word);

        batch.runOn(request -> CallBatch.answer(request, jmx, Duration.ZERO), deadline);

        PortRefusedException refused =
                new PortRefusedException(catchThrowable(() -> MBeanCall.result(reply.join())).getCause());
        assertThat(refused).hasMessage(plain);
        assertThat(refused.sentence().shownTo(false)).isEqualTo(plain);
        assertThat(refused.sentence().shownTo(true)).isEqualTo(plain + ": Ms Adams");
    }

    private List<CompletableFuture<Object[]>> threeCalls() throws JMException {
        return List.of(add("a", "orders", "hello"), add("a", "orders", "refuse"), add("b", "absent", "hello"));
    }

    private static void assertEachHasItsOwnEnding(List<CompletableFuture<Object[]>> replies) throws JMException {
        assertThat(replies).allMatch(CompletableFuture::isDone);
        assertThat(MBeanCall.result(replies.get(0).join())).isEqualTo("hello");
        assertThatThrownBy(() -> MBeanCall.result(replies.get(1).join())).hasRootCauseMessage("no");
        assertThatThrownBy(() -> MBeanCall.result(replies.get(2).join())).isInstanceOf(InstanceNotFoundException.class);
    }

    private CompletableFuture<Object[]> add(String lane, String port, String word) throws JMException {
        return batch.add(lane, new MBeanCall("invoke", name(port),
                List.of("echo", new Object[] {word}, new String[] {String.class.getName()})).request());
    }

    private static ObjectName name(String port) throws JMException {
        return new ObjectName("io.github.backstop:type=Check,name=" + ObjectName.quote(port));
    }
}
