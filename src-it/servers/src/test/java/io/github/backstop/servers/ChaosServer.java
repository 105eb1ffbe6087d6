// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.AsfBooking;
import io.github.backstop.servers.booking.Booking;
import io.github.backstop.servers.booking.HaltingBean;
import io.github.backstop.servers.booking.LingeringBean;
import io.github.backstop.servers.booking.MarkingBooking;
import io.github.backstop.servers.booking.NonAsfBooking;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** An application server that runs the booking beans, and can be killed and restarted. */
abstract class ChaosServer implements AutoCloseable {
    private static final String DATABASE_PORT = "DATABASE_PORT";

    final Site site;
    volatile ServerProcess process;
    private int kills;

    ChaosServer(Site site) {
        this.site = site;
    }

    abstract void install(String databasePort);

    abstract void restart();

    abstract void redeploy();

    /** Whether it rolls back what beans are working on, rather than wait for them. */
    boolean rollsBackAtRedeployment() {
        return false;
    }

    /** Asked after {@link #restart} has returned. */
    boolean hasTriedRecovery() {
        return true;
    }

    void start(int databasePort) throws Exception {
        Files.copy(Path.of(Class.forName("org.postgresql.Driver").getProtectionDomain().getCodeSource().getLocation()
                .toURI()), site.directory().resolve("postgresql.jar"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(site.directory().resolve("chaos.jar")))) {
            for (Class<?> bean : List.of(Booking.class, AsfBooking.class, NonAsfBooking.class, MarkingBooking.class,
                    HaltingBean.class, LingeringBean.class)) {
                String name = bean.getName().replace('.', '/') + ".class";
                add(jar, name, name);
            }
            add(jar, "META-INF/jboss-ejb3.xml", "chaos/jboss-ejb3.xml");
        }
        install(String.valueOf(databasePort));
    }

    private static void add(JarOutputStream jar, String name, String resource) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        try (InputStream in = ChaosServer.class.getResourceAsStream("/" + resource)) {
            in.transferTo(jar);
        }
    }

    /** Counts a text in the log of the current process. */
    long logged(String text) {
        return process.output().lines().filter(line -> line.contains(text)).count();
    }

    /** Looks in the logs of earlier processes too. */
    boolean everLogged(String text) throws IOException {
        for (int i = 1; i <= kills; i++) {
            if (Files.readString(site.directory().resolve("server-" + i + ".log")).contains(text)) {
                return true;
            }
        }
        return logged(text) > 0;
    }

    void kill() throws IOException {
        endBy(this::close);
    }

    /** Waits until the action has ended the server's process. */
    void endBy(Runnable action) throws IOException {
        ProcessHandle java = process.java();
        action.run();
        await().atMost(ChaosRun.PATIENCE).until(() -> java.info().command().isEmpty());
        close();
        Path log = site.directory().resolve("server.log");
        Files.move(log, log.resolveSibling("server-" + ++kills + ".log"));
        Files.createFile(log);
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
        void install(String databasePort) {
            process = payara.launch(site);
            payara.configure(site, site.guide("chaos/payara.asadmin", "chaos.asadmin", DATABASE_PORT, databasePort));
        }

        @Override
        void restart() {
            process = new Command(site.directory(), "server", "bash", Site.server("payara").resolve("bin/asadmin"),
                    "start-domain", "--verbose", "--domaindir", site.directory().resolve("domains"), "domain1").start();
            process.awaitOutput("Loading application chaos done");
        }

        @Override
        boolean rollsBackAtRedeployment() {
            return true;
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
        void install(String databasePort) {
            restart();
            wildFly.configure(site, site.guide("chaos/wildfly.cli", "chaos.cli", DATABASE_PORT, databasePort));
        }

        @Override
        void restart() {
            process = wildFly.launch(site, "-DRecoveryEnvironmentBean.periodicRecoveryPeriod=5");
        }

        @Override
        void redeploy() {
            wildFly.configure(site, site.write("deploy --force chaos.jar\n", "redeploy.cli"));
        }
    }

    static final class OnLiberty extends ChaosServer {
        private static final String APPLICATION = Liberty.SERVER + "apps/chaos.jar";
        private static final String UPDATED = "CWWKZ0003I";

        OnLiberty(Site site) {
            super(site);
        }

        @Override
        void install(String databasePort) {
            site.guide("chaos/liberty.xml", Liberty.SERVER + "server.xml", DATABASE_PORT, databasePort);
            site.move("backstop.rar", Liberty.SERVER + "backstop.rar");
            site.move("postgresql.jar", Liberty.SERVER + "postgresql.jar");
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
            await().atMost(ChaosRun.PATIENCE).until(() -> logged(UPDATED) > before);
        }
    }
}
