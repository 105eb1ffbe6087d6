// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortBean;
import io.github.backstop.fleet.ports.PortQuestion;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import javax.management.JMException;
import javax.management.MBeanServer;

/** Asks many ports on many servers at once, with one relayed call for each other server. One thread uses it, once. */
public final class PortSurvey {
    private final MBeanServer jmx;
    private final String self;
    private final Optional<CallRelay> relay;
    private final Map<String, FleetServer> servers = new HashMap<>();
    private final Map<String, CallBatch> batches = new HashMap<>();

    /** What a port has said. Read it after {@link #run}. */
    public interface Answer<T> {
        /**
         * @throws NoSuchPortException  if the server lacks the port's MXBean
         * @throws PortRefusedException if the port refused, or its server could not be asked
         */
        T get() throws TimeoutException;
    }

    PortSurvey(MBeanServer jmx, String self, Optional<CallRelay> relay) {
        this.jmx = jmx;
        this.self = self;
        this.relay = relay;
    }

    /** @param lane is the same for questions that may hang for one reason, such as a silent channel */
    public <T> Answer<T> ask(FleetServer server, String port, String lane, PortQuestion<T> question) {
        Object[] request = callOf(question, port).request();
        servers.putIfAbsent(server.id(), server);
        CompletableFuture<Object[]> reply = batches.computeIfAbsent(server.id(), id -> new CallBatch())
                .add(lane, request);
        return () -> {
            if (!reply.isDone()) {
                throw new TimeoutException();
            }
            return question.ask(PortBean.serverOf((proxy, method, arguments) -> MBeanCall.result(reply.join())), port);
        };
    }

    private static MBeanCall callOf(PortQuestion<?> question, String port) {
        List<MBeanCall> made = new ArrayList<>();
        try {
            question.ask(PortBean.serverOf((proxy, method, arguments) -> {
                made.add(MBeanCall.of(method.getName(), arguments).orElseThrow());
                throw new CancellationException();
            }), port);
        } catch (CancellationException noted) {
            // There is no reply to read yet.
        }
        return made.get(0);
    }

    /** Returns when all have answered, or after that time. */
    public void run(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        batches.forEach((id, batch) -> CallBatch.thread(() -> send(batch, servers.get(id), deadline)).start());
        batches.values().forEach(batch -> batch.await(deadline));
    }

    private void send(CallBatch batch, FleetServer server, long deadline) {
        try {
            if (server.id().equals(self)) {
                batch.runHere(jmx, deadline);
            } else {
                batch.runOn(relay.orElseThrow().to(server), deadline);
            }
        } catch (JMException | RuntimeException failure) {
            batch.fail(failure);
        }
    }
}
