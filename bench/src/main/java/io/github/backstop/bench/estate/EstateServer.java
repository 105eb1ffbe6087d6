// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.estate;

import io.github.backstop.bench.inflow.DeployedAdapter;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import jakarta.resource.ResourceException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * A JVM with the adapter, the journal and the console's services, but not the queue manager. It answers each
 * {@link Request} on its input with one line. Arguments: the TCP port to connect to, and a directory.
 */
public final class EstateServer {
    private static final double MEGABYTE = 1e6;
    private static final long POLL_MILLIS = 60_000;

    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
    private final OrderBean bean = new OrderBean();
    private final List<ListenerPortMXBean> ports = new ArrayList<>();
    private final Applications applications = new Applications();
    private final String tcpPort;
    private final Path directory;
    private final Path journalDirectory;
    private final Journal journal;
    private final FailedMessages messages;
    private DeployedAdapter adapter = new DeployedAdapter();

    private EstateServer(String tcpPort, Path directory) {
        this.tcpPort = tcpPort;
        this.directory = directory;
        journalDirectory = directory.resolve("journal");
        System.setProperty("backstop.journal.directory", journalDirectory.toString());
        journal = Journal.start(System.getProperties(), jmx);
        messages = new FailureServices(jmx, journal, directory, Instant::now).messages();
    }

    public static void main(String[] arguments) throws IOException, JMException, ResourceException {
        EstateServer server = new EstateServer(arguments[0], Path.of(arguments[1]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println(server.answer(Request.valueOf(words[0]),
                    Stream.of(words).skip(1).map(Integer::valueOf).toList()));
        }
    }

    private double answer(Request request, List<Integer> numbers) throws IOException, JMException, ResourceException {
        switch (request) {
            case DEPLOY -> deploy(numbers);
            case UNDEPLOY -> {
                adapter.undeployAll();
                applications.undeployAll();
                ports.clear();
            }
            case RESTART_ADAPTER -> {
                adapter.close();
                applications.undeployAll();
                ports.clear();
                adapter = new DeployedAdapter();
            }
            case AWAIT_PROCESSED -> Waits.until(numbers + " are processed", () -> bean.processed() == numbers.get(0));
            case BEGIN_OUTAGE -> bean.databaseDown(true);
            case AWAIT_PAUSE -> Waits.until("all ports pause", () -> ports.stream().allMatch(EstateServer::rests));
            case ATTEMPT -> ports.forEach(EstateServer::attempt);
            case END_OUTAGE -> endOutage();
            case INDEX -> {
                messages.refresh();
                Waits.until("the index is complete", () -> !messages.overview().freshness().indexing());
            }
            case POLL -> ports.forEach(port -> port.refreshWatchedQueues(0, POLL_MILLIS));
            default -> {
                return figure(request);
            }
        }
        return 0;
    }

    private double figure(Request request) throws IOException, JMException {
        return switch (request) {
            case OVERVIEW -> {
                new Ports(jmx).withQueues();
                yield messages.overview().total();
            }
            case HEAP -> {
                ManagementFactory.getMemoryMXBean().gc();
                yield ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE;
            }
            case OWN_OBJECTS -> ownObjects();
            case THREADS -> ManagementFactory.getThreadMXBean().getThreadCount();
            case KEPT_LOADERS -> applications.keptLoaders();
            case DUMP_FILES -> dumpFiles();
            case JOURNAL_SIZE -> {
                Waits.until("the journal is written", journal::flush);
                yield Files.size(journalDirectory.resolve("journal.mv.db")) / MEGABYTE;
            }
            default -> throw new IllegalArgumentException(request + " is no figure");
        };
    }

    private long dumpFiles() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(directory.resolve("FFDC")))) {
            return files.count();
        }
    }

    private void deploy(List<Integer> numbers) throws JMException, ResourceException {
        adapter.queueWatchInterval(numbers.get(3));
        for (int i = numbers.get(0); i < numbers.get(0) + numbers.get(1); i++) {
            BackstopActivationSpec spec = new BackstopActivationSpec();
            spec.setHostName("127.0.0.1");
            spec.setPort(tcpPort);
            spec.setChannel(Estate.CHANNEL);
            spec.setQueueName(Estate.input(i));
            spec.setListenerPort("port" + i);
            spec.setProfile("production");
            spec.setPoisonExceptions(NumberFormatException.class.getName());
            spec.setRecoveryInterval("1");
            spec.setMaximumSessions(numbers.get(2).toString());
            spec.setOutagePause(numbers.get(4).toString());
            adapter.deploy(spec, applications.deploy(bean));
            ports.add(JMX.newMXBeanProxy(jmx, new ObjectName("io.github.backstop:type=ListenerPort,name=\"port" + i
                    + '"'), ListenerPortMXBean.class));
        }
        ports.forEach(port -> Waits.until("the ports start", () -> port.getDelivered() > 0
                || (port.getState().equals("STARTED") && !port.isStarting())));
    }

    private static boolean rests(ListenerPortMXBean port) {
        return port.isPaused() && port.getActiveSessions() == 0 && !port.getNextAttempt().isEmpty();
    }

    private static void attempt(ListenerPortMXBean port) {
        long rolledBack = port.getRolledBack();
        String planned = port.getNextAttempt();
        port.tryNow("bench");
        Waits.until("an attempt fails", () -> port.getRolledBack() > rolledBack && rests(port)
                && isLater(port.getNextAttempt(), planned));
    }

    private static boolean isLater(String time, String other) {
        return !time.isEmpty() && Instant.parse(time).isAfter(Instant.parse(other));
    }

    private void endOutage() {
        bean.databaseDown(false);
        for (ListenerPortMXBean port : ports) {
            try {
                port.tryNow("bench");
            } catch (IllegalStateException resumed) {
                // an attempt of its own came first
            }
        }
    }

    /** A line of the histogram has a rank, the instances, their bytes and the class. */
    private double ownObjects() throws JMException {
        String histogram = (String) jmx.invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram", new Object[] {null}, new String[] {String[].class.getName()});
        return histogram.lines().filter(line -> line.contains(" io.github.backstop."))
                .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[1])).sum();
    }
}
