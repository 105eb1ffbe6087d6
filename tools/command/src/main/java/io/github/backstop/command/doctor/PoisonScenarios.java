// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.management.JMException;

/** Plays the poison scenarios on the scratch queues, through the resource adapter itself. */
final class PoisonScenarios {
    private static final String POISON = ScratchMessages.POISON;
    private static final String GOOD = ScratchMessages.GOOD;

    private record Outcome(String stoppedBy, List<Integer> failedDeliveries, List<String> onInputQueue,
            List<String> onBackoutQueue) { }

    private PoisonScenarios() { }

    /** With maximumRetries equal to BOTHRESH the port stops first. */
    static Probe.Check stop(Map<String, String> settings) {
        return scratch -> play(scratch, settings, true);
    }

    /** With maximumRetries above BOTHRESH the message is moved. */
    static Probe.Check move(Map<String, String> settings) {
        return scratch -> play(scratch, settings, false);
    }

    private static String play(Scratch scratch, Map<String, String> settings, boolean stops)
            throws MQException, IOException, InterruptedException, ProbeFailure {
        int threshold = QueueAttributes.read(scratch.manager(), scratch.input()).threshold();
        ScratchMessages messages = scratch.messages();
        messages.put(scratch.input(), POISON);
        messages.put(scratch.input(), GOOD);
        Map<String, String> properties = new HashMap<>(scratch.properties());
        properties.putAll(settings);
        properties.put("destination", scratch.input());
        properties.put("maximumRetries", String.valueOf(stops ? threshold : threshold + 1));
        properties.put("recoveryRetries", "0");
        ScenarioBean bean = new ScenarioBean(GOOD);
        String stoppedBy = "";
        String reason;
        try (StandalonePort server = new StandalonePort(bean)) {
            ListenerPortMXBean port = server.start(properties);
            Scratch.await(scratch.timeout(), () -> hasEnded(scratch, port));
            stoppedBy = port.getStoppedBy();
            reason = port.getReason();
        } catch (ResourceException | JMException failure) {
            reason = failure.toString();
        }
        Outcome actual = new Outcome(stoppedBy, bean.failedDeliveries(), messages.remove(scratch.input()),
                messages.remove(scratch.backout()));
        List<Integer> counts = IntStream.rangeClosed(1, threshold).boxed().toList();
        Outcome expected = stops ? new Outcome("POISON", counts, List.of(POISON, GOOD), List.of())
                : new Outcome("", counts, List.of(), List.of(POISON));
        ProbeFailure.unless(actual.equals(expected), "expected " + expected + " but saw " + actual + ". " + reason);
        return "after " + threshold + " XA rollbacks " + (stops
                ? "maximumRetries stopped the port, and both messages kept their order"
                : "BOTHRESH moved the message, and the next one was committed");
    }

    private static boolean hasEnded(Scratch scratch, ListenerPortMXBean port) throws MQException {
        return (port.getState().equals("STOPPED") && !port.getStoppedBy().isEmpty())
                || (port.getCommitted() > 0 && !scratch.messages().browse(scratch.backout()).isEmpty());
    }
}
