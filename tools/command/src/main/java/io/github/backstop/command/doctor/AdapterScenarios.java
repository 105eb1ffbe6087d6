// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import static io.github.backstop.command.doctor.ScratchMessages.GOOD;
import static io.github.backstop.command.doctor.ScratchMessages.POISON;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import io.github.backstop.connector.ConnectionName;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.delegate.ibm.IbmRoute;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javax.management.JMException;

/** What a port must be able to do in front of IBM's adapter. Each scenario starts on empty queues. */
record AdapterScenarios(ClassLoader adapter) {

    private interface Script {
        void play(ListenerPortMXBean port) throws MQException, InterruptedException, ProbeFailure;
    }

    /** The port refuses retryFor, and says why, unless it can connect with the adapter's settings. */
    String delivery(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        scratch.messages().put(scratch.input(), GOOD);
        play(scratch, new ScenarioBean(GOOD), Map.of("retryFor", "900"),
                port -> await(scratch, port, "no message was committed", () -> port.getCommitted() == 1));
        expectOnlyMoved(scratch, List.of());
        return "a message was committed with XA, and the port has a connection of its own";
    }

    String stop(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        scratch.messages().put(scratch.input(), POISON);
        ScenarioBean bean = new ScenarioBean(GOOD);
        play(scratch, bean, Map.of("maximumRetries", "2"), port -> await(scratch, port, "the port did not stop",
                () -> port.getState().equals("STOPPED") && port.getStoppedBy().equals("POISON")));
        ProbeFailure.unless(bean.failedDeliveries().equals(List.of(1, 2)) && scratch.available().equals(List.of(2)),
                "the bean saw the delivery counts " + bean.failedDeliveries() + ", and the queue has the backout "
                        + "counts " + scratch.available());
        return "maximumRetries=2 stopped the port after two rollbacks, and the message stayed";
    }

    String moveByClient(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        scratch.messages().put(scratch.input(), POISON);
        scratch.messages().put(scratch.input(), GOOD);
        play(scratch, new ScenarioBean(GOOD), Map.of(), port -> await(scratch, port, "the message was not moved",
                () -> port.getCommitted() == 1 && !scratch.messages().browse(scratch.backout()).isEmpty()));
        expectOnlyMoved(scratch, List.of(POISON));
        return "BOTHRESH moved the message, and the next one was committed";
    }

    String moveByPort(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        MQMessage sent = scratch.messages().put(scratch.input(), POISON);
        play(scratch, new ScenarioBean(GOOD), Map.of("backoutThreshold", "1"),
                port -> await(scratch, port, "the message was not moved", () -> port.getMoved() == 1));
        ProbeFailure.unless(scratch.messages().browse(scratch.backout()).stream().anyMatch(moved ->
                Arrays.equals(moved.messageId, sent.messageId) && Objects.equals(moved.putDateTime, sent.putDateTime)),
                "the backout queue has no message with the id and the put time of the original");
        expectOnlyMoved(scratch, List.of(POISON));
        return "backoutThreshold moved the message with its id and its put time";
    }

    String pause(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        int failures = 2 * QueueAttributes.read(scratch.manager(), scratch.input()).threshold() + 2;
        scratch.messages().put(scratch.input(), GOOD);
        scratch.messages().put(scratch.input(), GOOD);
        AtomicBoolean up = new AtomicBoolean();
        play(scratch, new ScenarioBean(GOOD, up::get),
                Map.of("outageDetection", "true", "outagePause", "1", "outagePauseLimit", "1"), port -> {
                    await(scratch, port, "the port did not pause and try again",
                            () -> port.getOutages() > 0 && port.getRolledBack() >= failures);
                    up.set(true);
                    await(scratch, port, "the port did not resume", () -> port.getCommitted() == 2);
                });
        expectOnlyMoved(scratch, List.of());
        return "two messages failed more often than BOTHRESH allows, and both were committed after the outage";
    }

    String retryFor(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        return RetryScenarios.play(scratch, wrapping(scratch), adapter, true);
    }

    String cut(Scratch scratch) throws MQException, IOException, InterruptedException, ProbeFailure {
        Map<String, String> connection = new HashMap<>(scratch.properties());
        String listed = connection.getOrDefault("connectionNameList", "");
        List<CuttableRelay> relays = new ArrayList<>();
        try {
            for (ConnectionName name : ConnectionName.parseList(!listed.isBlank() ? listed
                    : connection.getOrDefault("hostName", "localhost") + "(" + connection.getOrDefault("port", "1414")
                            + ")")) {
                relays.add(new CuttableRelay(name));
            }
            connection.put("connectionNameList",
                    relays.stream().map(CuttableRelay::address).collect(Collectors.joining(",")));
            cut(new Scratch(scratch.manager(), scratch.queueManagerId(), connection, scratch.options(),
                    scratch.operator()), relays);
        } finally {
            for (CuttableRelay relay : relays) {
                relay.close();
            }
        }
        return "after a cut during a delivery the port showed the outage, and then committed the message once";
    }

    private void cut(Scratch scratch, List<CuttableRelay> relays)
            throws MQException, IOException, InterruptedException, ProbeFailure {
        scratch.messages().put(scratch.input(), GOOD);
        AtomicBoolean wasCut = new AtomicBoolean();
        ScenarioBean bean = new ScenarioBean(GOOD, () -> {
            if (!wasCut.getAndSet(true)) {
                relays.forEach(CuttableRelay::cut);
            }
            return true;
        });
        play(scratch, bean, Map.of("recoveryRetries", "1000"), port -> {
            await(scratch, port, "the port looked healthy without a connection",
                    () -> wasCut.get() && (port.isStalled() || port.getState().equals("RECOVERING")));
            relays.forEach(CuttableRelay::restore);
            await(scratch, port, "the port did not deliver again", () -> port.getCommitted() == 1);
        });
        expectOnlyMoved(scratch, List.of());
    }

    private void play(Scratch scratch, ScenarioBean bean, Map<String, String> settings, Script script)
            throws MQException, InterruptedException, ProbeFailure {
        Map<String, String> properties = new HashMap<>(wrapping(scratch));
        properties.putAll(Map.of("destination", scratch.input(), "maximumRetries", "-1", "recoveryRetries", "1",
                "recoveryInterval", "1"));
        properties.putAll(settings);
        try (StandalonePort server = new StandalonePort(bean, adapter)) {
            script.play(server.start(properties));
        } catch (ResourceException | JMException failure) {
            throw new ProbeFailure(failure.toString());
        }
    }

    private static Map<String, String> wrapping(Scratch scratch) {
        return Map.of("delegateClass", IbmRoute.ADAPTER_CLASS, "delegateActivationProperties",
                pairs(scratch.properties()), "destinationType", "jakarta.jms.Queue");
    }

    private static String pairs(Map<String, String> connection) {
        return connection.entrySet().stream().filter(pair -> !pair.getValue().isBlank())
                .map(pair -> pair.getKey() + "=" + pair.getValue().replaceAll("[\\\\;]", "\\\\$0"))
                .collect(Collectors.joining(";"));
    }

    static void await(Scratch scratch, ListenerPortMXBean port, String otherwise, Scratch.Condition condition)
            throws MQException, InterruptedException, ProbeFailure {
        Scratch.await(scratch.timeout(), () -> condition.holds()
                || (port.getState().equals("STOPPED") && !port.getStoppedBy().isEmpty()));
        ProbeFailure.unless(condition.holds(), (otherwise + "; the port is " + port.getState() + ". "
                + port.getReason() + " " + port.getProblem()).strip());
    }

    private static void expectOnlyMoved(Scratch scratch, List<String> onBackoutQueue)
            throws MQException, IOException, ProbeFailure {
        List<String> input = scratch.messages().remove(scratch.input());
        List<String> backout = scratch.messages().remove(scratch.backout());
        ProbeFailure.unless(input.isEmpty() && backout.equals(onBackoutQueue),
                "the input queue has " + input + ", and the backout queue " + backout);
    }
}
