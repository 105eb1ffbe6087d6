// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.suite.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures scenarios in interleaved rounds, so that what disturbs the machine disturbs them alike. */
final class Rates {

    private static final int WARM_UP_MESSAGES = 2_000;

    private final Map<Scenario, List<Double>> rates = new HashMap<>();
    private final Map<Scenario, Double> calls = new HashMap<>();

    /** Runs every code path without latency until the JIT compilers have had their time. */
    static void warmUp(Testbed bed, List<Scenario> scenarios, int seconds) throws Exception {
        List<Scenario> fast = scenarios.stream().filter(one -> one.receiver().sessions() <= 10)
                .map(one -> new Scenario(one.receiver(), 0).with(one.action())).distinct().toList();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (int i = 0; System.nanoTime() - end < 0; i++) {
            Scenario scenario = fast.get(i % fast.size());
            // The others all warm up IBM's client for each other.
            int share = scenario.receiver().kind() == Receiver.Kind.ACTIVEMQ ? 6 : 1;
            scenario.drain(bed, share * WARM_UP_MESSAGES);
        }
    }

    Rates(Testbed bed, List<Scenario> scenarios, Setting setting) throws Exception {
        Effort effort = Effort.of(setting.form());
        Map<Scenario, Double> latest = new HashMap<>();
        for (Scenario scenario : scenarios) {
            int messages = Math.max(20, (int) (effort.sliceSeconds() * 50 * scenario.receiver().sessions()));
            latest.put(scenario, scenario.drain(bed, messages));
        }
        for (int round = 0; round < effort.rounds(); round++) {
            for (int i = 0; i < scenarios.size(); i++) {
                Scenario scenario = scenarios.get(round % 2 == 0 ? i : scenarios.size() - 1 - i);
                int messages = Math.max(60, (int) (latest.get(scenario) * effort.sliceSeconds()));
                if (round == 0 && scenario.roundTripMillis() > 0
                        && scenario.receiver().kind() != Receiver.Kind.ACTIVEMQ) {
                    calls.put(scenario, scenario.countCalls(bed, messages));
                }
                double rate = scenario.drain(bed, messages);
                latest.put(scenario, rate);
                rates.computeIfAbsent(scenario, key -> new ArrayList<>()).add(rate);
                setting.report().raw(scenario.toString(), scenario.receiver().kind().title, round, "per second", rate);
                System.out.println("  " + scenario + ": " + Sample.number(rate));
            }
        }
    }

    Sample of(Scenario scenario) {
        return Sample.of(rates.get(scenario));
    }

    Sample ratio(Scenario one, Scenario other) {
        return Sample.paired(rates.get(one), rates.get(other), (first, second) -> first / second);
    }

    /** Returns an empty string where they were not counted. */
    String roundTrips(Scenario scenario) {
        return calls.containsKey(scenario) ? Sample.number(calls.get(scenario)) : "";
    }
}
