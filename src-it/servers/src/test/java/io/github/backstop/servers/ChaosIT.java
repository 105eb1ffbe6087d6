// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Exactly-once delivery while network, queue manager, database and server fail.
 * See docs/reference/reliability.md. Good traffic
 * runs on after the last fault, because a port takes five or more poison messages on a quiet queue for an outage.
 */
class ChaosIT {
    private static final long SEED = Long.getLong("chaos.seed", 1);
    private static final Map<String, String> FORMS = Map.of(
            "short", "payara:24",
            "long", "payara:200,wildfly:50,liberty:50,payara7:50:counted");

    static Stream<Arguments> runs() {
        String form = System.getProperty("chaos", "short");
        String runs = FORMS.getOrDefault(form, form);
        assertThat(runs).as("-Dchaos is short, long, or a list of server:faults[:ports]")
                .matches("([\\w-]+:\\d+(:counted|:wrapped|:wrapped_counted)?,?)+");
        return Stream.of(runs.split(",")).map(run -> run.split(":"))
                .map(run -> Arguments.of(run[0], Integer.parseInt(run[1]),
                        run.length > 2 ? ChaosPorts.valueOf(run[2].toUpperCase(Locale.ROOT)) : ChaosPorts.TIMED));
    }

    @ParameterizedTest(name = "{0}, {1} faults, {2}")
    @MethodSource("runs")
    @Timeout(value = 60, unit = TimeUnit.MINUTES) // for the long form; each step has a limit of its own
    void eachInputIsBookedAndAnsweredOnceOrMovedOnce(String name, int faults, ChaosPorts ports) throws Exception {
        String named = System.getProperty("chaos.faults");
        List<ChaosFault> plan = named == null ? ChaosFault.plan(name, ports, faults, SEED) : ChaosFault.named(named);
        DatabaseProduct database = DatabaseProduct.valueOf(System.getProperty("chaos.database", "derby")
                .toUpperCase(Locale.ROOT));
        if (named == null && database == DatabaseProduct.DERBY) {
            plan = ChaosFault.endingAtDatabase(plan);
        }
        boolean gate = named == null && System.getProperty("chaos") == null;
        run(name, name, ChaosPool.of(database), ports, gate ? ChaosFault.withOneRestart(plan) : plan, SEED);
    }

    static void runDatabaseFaults(String name, DatabaseProduct database) throws Exception {
        run(name, name + "-" + database, ChaosPool.of(database), ChaosPorts.TIMED, ChaosFault.ofDatabase(), 1);
    }

    static void run(String name, ChaosPorts ports, long seed) throws Exception {
        run(name, name, ports, ChaosFault.plan(name, ports, 0, seed), seed);
    }

    static void run(String name, String directory, ChaosPorts ports, List<ChaosFault> plan, long seed,
            String... options) throws Exception {
        run(name, directory, ChaosPool.of(DatabaseProduct.POSTGRESQL), ports, plan, seed, options);
    }

    static void run(String name, String directory, ChaosPool pool, ChaosPorts ports, List<ChaosFault> plan, long seed,
            String... options) throws Exception {
        int port = FreePorts.one();
        try (ChaosNetwork network = new ChaosNetwork(port); ChaosDatabase database = new ChaosDatabase(pool.product());
                ChaosDatabaseNetwork databaseNetwork = new ChaosDatabaseNetwork(pool.product(), database.port());
                RatingService service = new RatingService();
                ChaosRecoveryWait wait = plan.stream().anyMatch(ChaosFault::needsSecondDatabase)
                        ? new ChaosRecoveryWait(pool.product()) : null) {
            Optional<ChaosRecoveryWait> recoveryWait = Optional.ofNullable(wait);
            Site site = site(directory, network.port());
            System.out.println("chaos on " + name + ", seed " + seed + ", logs in " + site.directory() + ": " + plan
                    .stream().collect(Collectors.groupingBy(ChaosFault::kind, TreeMap::new, Collectors.counting())));
            try (ChaosQueueManager queueManager = new ChaosQueueManager(site, port, "QM1", options);
                    ChaosServer server = server(name, site)) {
                queueManager.start();
                server.start(ports, pool, databaseNetwork.port(), recoveryWait.map(ChaosRecoveryWait::port));
                ChaosLedger ledger = new ChaosLedger(ports.inputs(), queueManager, database, seed);
                String totals = new ChaosRun(server, network, queueManager, database, databaseNetwork, service, ledger)
                        .survive(plan, new Random(seed), recoveryWait);
                System.out.println("chaos on " + name + ": " + totals);
            }
        }
    }

    private static Site site(String name, int port) throws IOException {
        Site site = Site.prepare("ChaosIT-" + name, System.getProperty("servers.client"), port, List.of())
                .with(name.endsWith("-javax") ? Edition.JAVAX : Edition.JAKARTA);
        String rar = System.getProperty("chaos.rar");
        if (rar != null) {
            Files.copy(Path.of(rar), site.directory().resolve("backstop.rar"), StandardCopyOption.REPLACE_EXISTING);
        }
        return site;
    }

    private static ChaosServer server(String name, Site site) {
        return switch (name) {
            case "payara" -> new ChaosServer.OnPayara(site);
            case "payara7" -> new ChaosOnPayara7(site);
            case "wildfly", "wildfly-javax" -> new ChaosServer.OnWildFly(site);
            case "liberty", "liberty-javax" -> new ChaosServer.OnLiberty(site);
            default -> throw new IllegalArgumentException(name + " is not payara[7], wildfly[-javax] or "
                    + "liberty[-javax]");
        };
    }
}
