// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb.app;

import jakarta.ejb.Remove;
import jakarta.ejb.Stateful;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Either holds a session open, or measures what opening one costs. */
@Stateful(passivationCapable = false)
@SuppressWarnings("BanJNDI") // only the benchmark names what is looked up
public class AllocatingBean {

    private JMSContext held;

    /** Returns the microseconds of one allocation from jms/large, while further beans hold sessions of a factory. */
    static double measureBeside(int sessions, String factory, int allocations) throws NamingException {
        List<AllocatingBean> holders = new ArrayList<>();
        while (holders.size() < sessions) {
            AllocatingBean holder = create();
            holder.hold(InitialContext.doLookup(factory));
            holders.add(holder);
        }
        double micros = create().measure(InitialContext.doLookup("jms/large"), allocations);
        holders.forEach(AllocatingBean::release);
        return micros;
    }

    private static AllocatingBean create() throws NamingException {
        return InitialContext.doLookup("java:module/AllocatingBean");
    }

    public void hold(ConnectionFactory factory) {
        held = factory.createContext();
    }

    @Remove
    public void release() {
        held.close();
    }

    /** The first allocation enlists a connection, which would hide the adapter's own work. */
    @Remove
    public double measure(ConnectionFactory factory, int allocations) {
        factory.createContext().close();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < allocations; i++) {
            factory.createContext().close();
        }
        return (threads.getCurrentThreadCpuTime() - start) / 1000.0 / allocations;
    }
}
