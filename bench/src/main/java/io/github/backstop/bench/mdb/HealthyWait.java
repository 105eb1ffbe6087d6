// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * How long healthy messages wait beside failing ones, in workloads of the port's simulation. Most have all times
 * divided by 30. The receivers mostly wait, so all run at once.
 */
final class HealthyWait implements Experiment {

    private static final int FASTER = 30;
    private static final long WORK_MILLIS = 2;
    private static final long TIMEOUT_MILLIS = 30_000 / FASTER;
    private static final int LONGEST_WARM_UP = 20;
    private static final int BACKLOG_PER_SESSION = 300;

    private record Contestant(String title, Receiver.Kind kind, Map<String, String> settings) { }

    /** That percentage of the healthy messages is to wait less than the target, before times are divided. */
    private record Workload(String title, int sessions, Arrivals arrivals, int percent, int targetSeconds) {

        /** In real time, one message comes each second. */
        int faster() {
            return arrivals.perSecond();
        }
    }

    private record Run(Workload workload, Contestant contestant, Receiver receiver) {

        boolean hasProfile() {
            return contestant.kind() == Receiver.Kind.PRODUCTION;
        }
    }

    private final List<Run> runs;

    private HealthyWait(String name, List<Workload> workloads) {
        runs = workloads.stream().flatMap(load -> contestants(load.faster()).map(one -> new Run(load, one,
                one.kind().with(load.sessions()).variant(name + workloads.indexOf(load), one.settings())))).toList();
    }

    /** One kind of failure, spread evenly. */
    static HealthyWait evenFailures() {
        return new HealthyWait("FLOW", List.of(
                new Workload("1 session, 1 % poison", 1, new Arrivals(FASTER, WORK_MILLIS, 0.01, WORK_MILLIS), 95, 1),
                new Workload("1 session, 1 % time out", 1,
                        new Arrivals(FASTER, WORK_MILLIS, 0.01, TIMEOUT_MILLIS), 95, 120),
                new Workload("5 sessions, 5 % time out", 5,
                        new Arrivals(FASTER, WORK_MILLIS, 0.05, TIMEOUT_MILLIS), 95, 30)));
    }

    /** The batch runs in real time, because browsing and reconnecting cannot be made faster. */
    static HealthyWait unevenFailures() {
        return new HealthyWait("MIXED", List.of(
                new Workload("5 sessions, behind 2,000 bad", 5, new Arrivals(1, 50, 0, 50, 0, 2_000), 100, 60),
                new Workload("5 sessions, 1 % time out, 1 % fail once", 5,
                        new Arrivals(FASTER, WORK_MILLIS, 0.01, TIMEOUT_MILLIS, 0.01, 0), 99, 5)));
    }

    private static Stream<Contestant> contestants(int faster) {
        String firstDelay = String.valueOf(1000 / faster);
        return Stream.of(new Contestant("profile=production", Receiver.Kind.PRODUCTION,
                        Map.of("keepOrder", "false", "retryFor", String.valueOf(900 / faster),
                                "redeliveryDelay", firstDelay,
                                "maximumRedeliveryDelay", String.valueOf(60_000 / faster),
                                "outagePause", String.valueOf(Math.max(1, 5 / faster)),
                                "outagePauseLimit", String.valueOf(60 / faster))),
                new Contestant("BOTHRESH(3)", Receiver.Kind.DEFAULT, Map.of()),
                new Contestant("ActiveMQ", Receiver.Kind.ACTIVEMQ, Map.of("maximumRedeliveries", "2",
                        "initialRedeliveryDelay", firstDelay, "useExponentialBackOff", "true",
                        "backOffMultiplier", "2")));
    }

    @Override
    public List<Scenario> scenarios() {
        return runs.stream().map(run -> new Scenario(run.receiver(), 0)).toList();
    }

    @Override
    public int warmUpSeconds(Effort effort) {
        return Math.min(LONGEST_WARM_UP, effort.warmUpSeconds());
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        Map<Integer, Receiver> bySessions = new TreeMap<>();
        runs.stream().filter(Run::hasProfile).forEach(run -> bySessions.put(run.receiver().sessions(), run.receiver()));
        for (Receiver port : bySessions.values()) {
            double calls = new Scenario(port, 2).countCalls(bed, BACKLOG_PER_SESSION * port.sessions());
            section.reach(Reach.atMost(4.2, "round trips per message of a healthy backlog, maximumSessions="
                    + port.sessions(), Sample.of(List.of(calls)), true));
        }
        bed.roundTrip(0);
        int seconds = Effort.of(setting.form()).streamSeconds();
        Table table = new Table("for " + seconds + " s", "healthy delivered", "of which", "wait under, ms",
                "failing moved", "retried for up to, s", "deliveries of each");
        ExecutorService senders = Executors.newFixedThreadPool(runs.size());
        try {
            List<Future<Arrivals.Result>> results = runs.stream().map(run -> senders.submit(() ->
                    run.workload().arrivals().run(bed, run.receiver(), seconds, run.workload().percent()))).toList();
            for (int i = 0; i < runs.size(); i++) {
                report(runs.get(i), results.get(i).get(), table, setting, section);
            }
        } finally {
            senders.shutdownNow();
        }
        section.table(table);
    }

    private static void report(Run run, Arrivals.Result result, Table table, Setting setting, Section section) {
        String title = run.workload().title();
        String share = run.workload().percent() + " %";
        table.row(title + ", " + run.contestant().title(), result.delivered() + " of " + result.healthy(), share,
                Sample.number(result.waitMillis()), result.moved() + " of " + result.failing(),
                Sample.number(result.retriedSeconds()), Sample.number(result.deliveries()));
        setting.report().raw(run.receiver().queue(), run.contestant().title(), 0, "wait ms", result.waitMillis());
        if (run.hasProfile()) {
            section.reach(Reach.atMost(1000.0 * run.workload().targetSeconds() / run.workload().faster(),
                    title + ": " + share + " wait under, ms", Sample.of(List.of(result.waitMillis())), true));
        }
    }
}
