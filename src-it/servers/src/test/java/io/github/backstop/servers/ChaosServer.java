// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.Booking;
import io.github.backstop.servers.booking.HaltingBean;
import io.github.backstop.servers.booking.LingeringBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** An application server that runs the booking beans, and can be killed and restarted. */
abstract class ChaosServer implements AutoCloseable {
    static final int BATCH = Integer.getInteger("chaos.batch", 1);

    final Site site;
    volatile ServerProcess process;
    private ChaosPorts ports;
    private int kills;

    ChaosServer(Site site) {
        this.site = site;
    }

    abstract void install(ChaosSetup setup) throws IOException;

    abstract void restart();

    abstract void redeploy();

    /** Has the server make the adapter anew. @param name becomes the adapter's applicationName where that does it */
    abstract void restartAdapter(String name) throws IOException;

    /** With the server's own command. */
    abstract void stop();

    /** Asked after {@link #restart} has returned. */
    boolean hasTriedRecovery() {
        return true;
    }

    void start(ChaosPorts deployed, ChaosPool pool, int databasePort, Optional<Integer> auditPort) throws Exception {
        ports = deployed;
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(site.directory().resolve("chaos.jar")))) {
            for (Class<?> bean : Stream.concat(ports.beans().stream(),
                    Stream.of(Booking.class, HaltingBean.class, LingeringBean.class)).toList()) {
                String name = bean.getName().replace('.', '/') + ".class";
                add(jar, name, name);
            }
            add(jar, "META-INF/jboss-ejb3.xml", "chaos/jboss-ejb3.xml");
            if (ports.isWrapped()) {
                ChaosStandIn.wrap(ports, site, jar);
            }
        }
        site.edition().adapt(site.directory().resolve("chaos.jar"));
        ChaosSetup setup = new ChaosSetup(site, pool, ChaosDatabase.copyLibraries(site, pool.product()), auditPort);
        setup.writeVariables(databasePort);
        install(setup);
    }

    private static void add(JarOutputStream jar, String name, String resource) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        try (InputStream in = ChaosServer.class.getResourceAsStream("/" + resource)) {
            in.transferTo(jar);
        }
    }

    ChaosPorts ports() {
        return ports;
    }

    /** Counts a text in the log of the current process. */
    long logged(String text) {
        return process.output().lines().filter(line -> line.contains(text)).count();
    }

    /** The log of the process that ended last. */
    String lastLog() throws IOException {
        return Files.readString(site.directory().resolve("server-" + kills + ".log"));
    }

    void kill() throws IOException {
        endBy(this::close);
    }

    /** Waits until the action has ended the server's process. */
    void endBy(Runnable action) throws IOException {
        ProcessHandle java = process.java();
        action.run();
        try {
            await().until(() -> java.info().command().isEmpty());
        } catch (ConditionTimeoutException stillRunning) {
            dumpThreads(java);
            throw stillRunning;
        }
        close();
        Path log = site.directory().resolve("server.log");
        Files.move(log, log.resolveSibling("server-" + ++kills + ".log"));
        Files.createFile(log);
    }

    void dumpThreads(ProcessHandle java) {
        new Command(site.directory(), "threads", Path.of(System.getProperty("java.home"), "bin", "jstack"), java.pid())
                .run();
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }

    static final class OnPayara extends ChaosServer {
        private final Payara payara = new Payara();

        OnPayara(Site site) {
            super(site);
        }

        @Override
        void install(ChaosSetup setup) {
            process = payara.launch(site);
            payara.configure(site, setup.payara("""
                    set configs.config.server-config.jms-service.type=DISABLED
                    add-library %s
                    """.formatted(String.join(" ", setup.libraries()))));
        }

        @Override
        void restart() {
            process = new Command(site.directory(), "server", "bash", Site.server("payara").resolve("bin/asadmin"),
                    "start-domain", "--verbose", "--domaindir", site.directory().resolve("domains"), "domain1").start();
            process.awaitOutput("Loading application chaos done");
        }

        @Override
        void restartAdapter(String name) {
            long before = logged("BSTP0107I");
            payara.configure(site, site.write("set resources.resource-adapter-config.backstop.property.applicationName="
                    + name + "\n", "adapter.asadmin"));
            await().until(() -> logged("BSTP0107I") >= before + ports().all().size());
        }

        @Override
        void stop() {
            new Command(site.directory(), "stop", "bash", Site.server("payara").resolve("bin/asadmin"), "stop-domain",
                    "--domaindir", site.directory().resolve("domains"), "domain1").run();
        }

        @Override
        boolean hasTriedRecovery() {
            return logged("RAR5005") > 0; // it recovers in the background, and logs this for a pool it gave up on
        }

        @Override
        void redeploy() {
            payara.configure(site, site.write("deploy --force=true chaos.jar\n", "redeploy.asadmin"));
        }
    }

    static final class OnWildFly extends ChaosServer {
        private final WildFly wildFly = new WildFly();

        OnWildFly(Site site) {
            super(site);
        }

        @Override
        void install(ChaosSetup setup) throws IOException {
            Path commands = setup.wildFly();
            Files.writeString(commands, Files.readString(commands).replace("module add", WildFly.ownModules(site)));
            restart();
            wildFly.configure(site, commands);
        }

        @Override
        void restart() {
            process = wildFly.launch(site, "-DRecoveryEnvironmentBean.periodicRecoveryPeriod=5");
        }

        @Override
        void redeploy() {
            wildFly.configure(site, site.write("deploy --force chaos.jar\n", "redeploy.cli"));
        }

        @Override
        void restartAdapter(String name) {
            wildFly.configure(site, site.write("deploy --force backstop.rar\n", "adapter.cli"));
        }

        @Override
        void stop() {
            wildFly.configure(site, site.write("shutdown\n", "stop.cli"));
        }
    }

    static final class OnLiberty extends ChaosServer {
        private static final String APPLICATION = Liberty.SERVER + "apps/chaos.jar";
        private static final String UPDATED = "CWWKZ0003I";
        private static final String RECONFIGURED = "CWWKG0017I";

        OnLiberty(Site site) {
            super(site);
        }

        @Override
        void install(ChaosSetup setup) {
            setup.liberty();
            site.move("chaos.jar", APPLICATION);
            restart();
        }

        @Override
        void restart() {
            process = new Liberty().launch(site);
        }

        @Override
        void redeploy() {
            long before = logged(UPDATED);
            assertThat(site.directory().resolve(APPLICATION).toFile().setLastModified(System.currentTimeMillis()))
                    .isTrue();
            await().until(() -> logged(UPDATED) > before);
        }

        @Override
        void restartAdapter(String name) throws IOException {
            long before = logged(RECONFIGURED);
            Path file = site.directory().resolve(Liberty.SERVER + "server.xml");
            Files.writeString(file, Files.readString(file).replaceFirst("applicationName=\"\\w+", "applicationName=\""
                    + name));
            await().until(() -> logged(RECONFIGURED) > before);
        }

        @Override
        void stop() {
            Liberty.command(site, "stop", "stop").run();
        }
    }
}
