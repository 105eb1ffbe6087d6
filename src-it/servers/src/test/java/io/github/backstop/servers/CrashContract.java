// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ChaosNetwork.Step;
import io.github.backstop.servers.booking.ForwardingSampleBean;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills a server that has one of the shipped set-ups between prepare and commit, and starts it again. No new message
 * arrives until it has recovered, because a new transaction can be what starts a server's recovery.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES) // several starts; each step has a limit of its own
@Tag("recovery")
abstract class CrashContract {

    private static final Path DISTRIBUTED_QUEUES = Path.of("../../tools/distribution/src/dist/setup/queues.mqsc");
    private static final Path SAMPLE_RESOURCES = Path.of("../../examples/sample-bean/src/main/resources");

    private enum Crash {
        /** The queue manager has prepared, and the server has not heard so. Recovery must roll back. */
        UNDECIDED(Step.PREPARE, true),
        /** The server has logged its decision, and the queue manager has not heard it. Recovery must commit. */
        DECIDED(Step.COMMIT, false);

        private final Step step;
        private final boolean reply;

        Crash(Step step, boolean reply) {
            this.step = step;
            this.reply = reply;
        }
    }

    /** Installs the file of the server's page, with its factory jms/backstop for QM2 on {@code outPort}. */
    interface GuideInstaller {
        ServerProcess install(Site site, int outPort);
    }

    interface OrderInstaller {
        ServerProcess install(OrderWorkload orders) throws IOException;
    }

    private ServerProcess server;

    /** Installs the distribution's file, and adds the factory jms/shipping for QM2 on {@code outPort}. */
    abstract ServerProcess installDistribution(Site site, Site distribution, int outPort) throws IOException;

    /** Starts it as a user would, with what the killed one has left behind. */
    abstract ServerProcess restart(Site site);

    @Test
    void recoversWithTheDistribution() throws Exception {
        try (ForwardingWorkload workload = new ForwardingWorkload("ORDERS", Files.readString(DISTRIBUTED_QUEUES))) {
            Site site = site(workload);
            Site distribution = Distribution.unpack(site.directory(), site.mqPort());
            replaceSample(distribution);
            server = installDistribution(site, distribution, workload.outPort());
            survive(site, workload, Crash.DECIDED);
        }
    }

    /** For the servers whose recovery settings in the guide differ from the distribution's. */
    final void recoverGuide(GuideInstaller installer) throws Exception {
        try (ForwardingWorkload workload = new ForwardingWorkload("SHIPMENTS", ServerContract.DEFINITIONS)) {
            Site site = site(workload);
            server = installer.install(site, workload.outPort());
            survive(site, workload, Crash.UNDECIDED, Crash.DECIDED);
        }
    }

    /** For the servers that the example has a file for. Payara Micro is not one of them. */
    final void recoverOrderExample(OrderInstaller installer) throws Exception {
        try (OrderBackend backend = new OrderBackend(getClass().getSimpleName());
                OrderWorkload workload = new OrderWorkload(backend)) {
            server = installer.install(workload);
            survive(workload.site(), workload, Crash.DECIDED);
        }
    }

    private Site site(CrashWorkload workload) {
        return Site.prepare(getClass().getSimpleName(), System.getProperty("servers.client"),
                workload.network().port(), List.of());
    }

    /** The sample bean has one resource and never prepares. */
    private static void replaceSample(Site distribution) throws IOException {
        Archive sample = new Archive().classes("", ForwardingSampleBean.class);
        for (String descriptor : List.of("META-INF/glassfish-ejb-jar.xml", "META-INF/jboss-ejb3.xml")) {
            sample.text(descriptor, Files.readString(SAMPLE_RESOURCES.resolve(descriptor)));
        }
        sample.write(distribution.directory().resolve("deploy/sample.jar"));
    }

    private void survive(Site site, CrashWorkload workload, Crash... crashes) throws Exception {
        try (AutoCloseable latest = () -> server.close()) {
            List<String> sent = new ArrayList<>();
            for (Crash crash : crashes) {
                await().until(workload::isConsumed);
                sent.add(crash.name());
                kill(workload, crash);
                Files.move(site.directory().resolve("server.log"), site.directory().resolve(crash + ".log"));

                server = restart(site);
                await().untilAsserted(() -> workload.assertProcessedOnce(sent));
            }
            sent.add("LATER"); // a message that came back would be delivered before this one
            workload.send("LATER");
            await().untilAsserted(() -> workload.assertProcessedOnce(sent));
        }
    }

    private void kill(CrashWorkload workload, Crash crash) throws Exception {
        try (ChaosNetwork.Trap trap = workload.network().hold(crash.step, crash.reply, 0)) {
            workload.send(crash.name());
            await().until(trap::isHolding);
            ProcessHandle java = server.java();
            server.kill();
            await().until(() -> server.hasEnded() && java.info().command().isEmpty());
            workload.network().cut();
        }
        await().until(() -> !workload.isConsumed());
        assertThat(workload.lockedMessages()).as("in doubt").isPositive();
    }
}
