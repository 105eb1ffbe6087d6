// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import java.io.IOException;
import java.util.List;

/** Messages through a message-driven bean on Payara Micro. The property {@code bench.parts} chooses a subset. */
public final class BeanThroughput implements Benchmark {

    private static final String PARTS = "beans,workloads,sessions,latency,idle";
    private static final List<String> ON_OWN_SERVERS = List.of("idle", "earlier", "earlier-poison", "earlier-one");

    @Override
    public Section run(Setting setting) throws IOException {
        List<String> parts = List.of(System.getProperty("bench.parts", PARTS).split(","));
        if (parts.size() > 1 && parts.stream().anyMatch(List.of("retries", "flow", "flow-mixed")::contains)) {
            throw new IllegalArgumentException("bench.parts: run retries, flow and flow-mixed alone, because they "
                    + "leave failing messages behind");
        }
        List<Experiment> experiments = parts.stream().filter(part -> !ON_OWN_SERVERS.contains(part))
                .map(BeanThroughput::experiment).toList();
        Section section = new Section("0. Messages through a bean").say("Payara Micro, container-managed XA, "
                + "persistent messages of 1 KB, brokers in memory behind a proxy that adds latency. No A/A control.");
        try {
            if (!experiments.isEmpty()) {
                runOnOneServer(experiments, setting, section);
            }
            if (parts.contains("earlier")) {
                EarlierRelease.PRODUCTION.run(setting, section);
            }
            if (parts.contains("earlier-poison")) {
                EarlierRelease.POISON.run(setting, section);
            }
            if (parts.contains("earlier-one")) {
                EarlierRelease.ONE_SESSION.run(setting, section);
            }
            if (parts.contains("idle")) {
                IdlePorts.run(setting, section);
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
        return section;
    }

    private static Experiment experiment(String part) {
        return switch (part) {
            case "beans" -> new OrdinaryBeans();
            case "sessions" -> new SessionScaling();
            case "production" -> new ManySessions();
            case "workloads" -> new Workloads();
            case "retries" -> new Retries();
            case "flow" -> HealthyWait.evenFailures();
            case "flow-mixed" -> HealthyWait.unevenFailures();
            case "allocation" -> new AllocationCost();
            case "latency" -> new PutLatency();
            default -> throw new IllegalArgumentException("bench.parts has '" + part + "'; choose from " + PARTS
                    + ", or retries, flow, flow-mixed, allocation, earlier, earlier-poison, earlier-one or production "
                    + "alone");
        };
    }

    private static void runOnOneServer(List<Experiment> experiments, Setting setting, Section section)
            throws Exception {
        Effort effort = Effort.of(setting.form());
        List<Scenario> all = experiments.stream().flatMap(experiment -> experiment.scenarios().stream()).toList();
        try (Testbed bed = new Testbed(setting.logs(), all.stream().map(Scenario::receiver).distinct().toList(),
                all.stream().anyMatch(scenario -> !scenario.journal()))) {
            bed.awaitStart();
            for (Experiment experiment : experiments) {
                experiment.prepare(bed, effort);
            }
            Rates.warmUp(bed, all, experiments.stream().mapToInt(one -> one.warmUpSeconds(effort)).max().orElse(0));
            for (Experiment experiment : experiments) {
                experiment.run(bed, setting, section);
            }
        }
    }
}
