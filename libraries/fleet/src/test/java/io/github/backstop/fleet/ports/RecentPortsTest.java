// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortIdentity;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class RecentPortsTest {
    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    private final AtomicLong millis = new AtomicLong(-1000);
    private final RecentPorts recent = new RecentPorts(new Ports(jmx), () -> millis.get() * 1_000_000);

    public interface CountingMXBean {
        String getName();

        /** Returns how often it has been read. */
        long getCommitted();
    }

    private record Counting(String name, AtomicLong reads) implements CountingMXBean {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public long getCommitted() {
            return reads.incrementAndGet();
        }
    }

    private ObjectName deploy(String port) throws JMException {
        return jmx.registerMBean(new Counting(port, new AtomicLong()), new PortIdentity(port, "", "").objectName())
                .getObjectName();
    }

    @Test
    void aMinuteOfRequestsTakes24Readings() throws JMException {
        deploy("a");
        for (int tenth = 0; tenth < 600; tenth++) {
            assertThat(recent.get().views()).extracting(PortView::committed).containsExactly(1L + tenth / 25);
            millis.addAndGet(100);
        }
    }

    @Test
    void aChangedPortIsReadAgainAloneAndOnce() throws JMException {
        deploy("a*");
        deploy("ab");
        recent.get();

        recent.changed("a*");
        recent.get();

        assertThat(recent.get().views()).extracting(PortView::committed).containsExactly(2L, 1L);
    }

    @Test
    void aSlowReadingIsSharedToo() throws JMException {
        AtomicLong reads = new AtomicLong();
        jmx.registerMBean(new Counting("a", reads), new PortIdentity("a", "", "").objectName());
        RecentPorts slow = new RecentPorts(new Ports(jmx), () -> TimeUnit.SECONDS.toNanos(5 * reads.get()));

        slow.get();
        slow.get();

        assertThat(reads).hasValue(1);
    }

    @Test
    void deploymentsShowAtOnce() throws JMException {
        assertThat(recent.get().views()).isEmpty();
        ObjectName first = deploy("a");
        assertThat(recent.get().views()).extracting(PortView::name).containsExactly("a");

        jmx.unregisterMBean(first);
        deploy("b");
        assertThat(recent.get().views()).extracting(PortView::name).containsExactly("b");
    }
}
