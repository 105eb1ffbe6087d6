// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.support.PortFixture;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port on a server that shares its journal, and whose console is deployed after the application. */
@Isolated
class FirstStartTest {
    private static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();
    private static final String CONSOLE = "io.github.backstop:type=Fleet";

    private final PortFixture fixture = new PortFixture();

    /** As the console has it. */
    public interface FleetMXBean {
        String stoppedEverywhereBy(String port);
    }

    @BeforeEach
    void shareTheJournal() {
        System.setProperty("backstop.journal.dataSource", "jdbc/journal");
    }

    @AfterEach
    void cleanUp() throws JMException {
        System.clearProperty("backstop.journal.dataSource");
        System.clearProperty("backstop.fleet.waitSeconds");
        for (ObjectName console : MBEANS.queryNames(new ObjectName(CONSOLE), null)) {
            MBEANS.unregisterMBean(console);
        }
    }

    @Test
    void aPortThatWasStoppedEverywhereNeverStartsUntilAnOperatorAsks() throws JMException {
        fixture.open();
        deployConsole("olga");

        assertThat(after(1).stoppedBy()).isEqualTo(StoppedBy.OPERATOR);
        assertThat(fixture.lastEvent().text()).contains("olga stopped it on all servers");
        assertThat(fixture.states()).doesNotContain(Kind.STARTED);
        fixture.start();
        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void anyOtherPortStartsAsSoonAsTheConsoleIsThere() throws JMException {
        fixture.open();
        deployConsole("");

        assertThat(after(1).kind()).isEqualTo(Kind.STARTED);
    }

    @ParameterizedTest
    @CsvSource({"5, 5", "soon, 30"})
    void withoutAConsoleItStartsAfterTheWait(String setting, int seconds) {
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
