// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.testing.Waits;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Hashtable;
import java.util.concurrent.CompletableFuture;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port on a server that shares its journal, with no database behind it. The console's tests have one. */
@Isolated
class FirstStartTest {
    private static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();
    private static final String CONSOLE = "io.github.backstop:type=Fleet";

    private final PortFixture fixture = new PortFixture();

    /** As the console has it. */
    public interface FleetMXBean {
        String stoppedEverywhereBy(String port);
    }

    /** Keeps a lookup waiting until the test lets it fail. */
    public static final class SilentNaming implements InitialContextFactory {
        private static volatile CompletableFuture<Void> released;

        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
            Waits.join(released);
            throw new NamingException("not bound");
        }
    }

    @BeforeEach
    void shareTheJournal() {
        SilentNaming.released = new CompletableFuture<>();
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, SilentNaming.class.getName());
        System.setProperty("backstop.journal.dataSource", "jdbc/journal");
    }

    @AfterEach
    void cleanUp() throws JMException {
        failLookup();
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
        System.clearProperty("backstop.journal.dataSource");
        System.clearProperty("backstop.fleet.waitSeconds");
        for (ObjectName console : MBEANS.queryNames(new ObjectName(CONSOLE), null)) {
            MBEANS.unregisterMBean(console);
        }
    }

    @Test
    void aPortThatWasStoppedEverywhereNeverStartsUntilAnOperatorAsks() throws JMException {
        deployConsole("olga");
        fixture.open();

        assertThat(after(1).stoppedBy()).isEqualTo(StoppedBy.OPERATOR);
        assertThat(fixture.lastEvent().text()).contains("olga stopped it on all servers");
        assertThat(fixture.states()).doesNotContain(Kind.STARTED);
        fixture.start();
        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void anyOtherPortStartsAtOnce() throws JMException {
        deployConsole("");
        fixture.open();

        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void withoutAConsoleOrADataSourceItDoesNotWait() {
        fixture.open();
        failLookup();

        assertThat(after(1).kind()).isEqualTo(Kind.STARTED);
    }

    @ParameterizedTest
    @CsvSource({"5, 5", "soon, 10"})
    void withASilentDatabaseItStartsAfterTheWait(String setting, int seconds) {
        System.setProperty("backstop.fleet.waitSeconds", setting);
        fixture.open();

        assertThat(after(seconds - 1).kind()).isEqualTo(Kind.STOPPED);
        assertThat(after(2).kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void aStopDuringTheWaitHolds() {
        CompletableFuture<PortState> opened = fixture.port.open();
        fixture.port.stop();

        assertThat(after(60).stoppedBy()).isEqualTo(StoppedBy.OPERATOR);
        assertThat(opened).isDone();
    }

    private static void failLookup() {
        CompletableFuture<?> underWay = FleetStops.read("jdbc/journal");
        SilentNaming.released.complete(null);
        assertThat(underWay).failsWithin(Duration.ofMinutes(2));
    }

    private static void deployConsole(String stoppedBy) throws JMException {
        FleetMXBean console = port -> port.equals("orders") ? stoppedBy : "";
        MBEANS.registerMBean(new StandardMBean(console, FleetMXBean.class, true), new ObjectName(CONSOLE));
    }

    private PortState after(int seconds) {
        for (int i = 0; i < seconds; i++) {
            fixture.time.advance(Duration.ofSeconds(1));
            fixture.work.runAll();
        }
        return fixture.port.state();
    }
}
