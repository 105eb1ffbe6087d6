// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Holds a server's threads for a moment at chosen methods, as a busy machine does. That makes races frequent. */
final class ThreadPauses implements AutoCloseable {
    private static final int LONGEST_MICROS = 8000;

    private final VirtualMachine server;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    private final AtomicLong count = new AtomicLong();

    /** @param port on which the server has {@link #option} listen */
    ThreadPauses(int port) throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.name().endsWith("SocketAttach")).findAny().orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(String.valueOf(port));
        server = connector.attach(arguments);
        threads.execute(this::resumeEachLater);
    }

    static String option(int port) {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
    }

    /** The server must have loaded the class. */
    void at(String type, String name) {
        Method method = server.classesByName(type).get(0).methodsByName(name).get(0);
        BreakpointRequest request = server.eventRequestManager().createBreakpointRequest(method.location());
        request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        request.enable();
    }

    long count() {
        return count.get();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // resuming fails only once the server has gone
    private void resumeEachLater() {
        Random random = new Random(1);
        try {
            while (true) {
                EventSet events = server.eventQueue().remove();
                count.incrementAndGet();
                threads.schedule(events::resume, random.nextInt(LONGEST_MICROS), TimeUnit.MICROSECONDS);
            }
        } catch (InterruptedException | VMDisconnectedException ended) {
            // closed
        }
    }

    @Override
    public void close() {
        server.dispose();
        threads.shutdownNow();
    }
}
