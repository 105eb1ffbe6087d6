// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.sun.net.httpserver.HttpServer;
import io.github.backstop.cli.CommandTree;
import io.github.backstop.console.signals.Scrapes;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WatchSettings;
import io.github.backstop.fleet.watch.WebhookReceiver;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.RefusedPorts;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.TestTime;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.Waits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A real port, its console and a webhook with the default times, which the test skips. */
abstract class WatchedOrders {
    static final String PORT = "LP.ORDERS";
    static final String FLOW = "profile=production keepOrder=false";
    private static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();
    private static final ObjectName NAME = new PortIdentity(PORT, "", "").objectName();
    private static final Path RULES = Path.of("../tools/distribution/src/dist/setup/prometheus/backstop-rules.yml");
    private static final int STEP_SECONDS = 3;

    @TempDir
    Path directory;
    final TestTime time = new TestTime();
    final ListenerPortMXBean port = JMX.newMXBeanProxy(MBEANS, NAME, ListenerPortMXBean.class);
    final WebhookReceiver chat = new WebhookReceiver();
    EmbeddedQueueManager queueManager;
    Sender sender;
    TestServer console;
    volatile boolean fixed;
    final io.github.backstop.ra.server.TestServer server = new io.github.backstop.ra.server.TestServer();
    private final BackstopResourceAdapter adapter = time.newAdapter();
    private final BackstopActivationSpec spec = new BackstopActivationSpec();
    private final TestBean bean =
            TestBean.forgetful("ORDERS", (message, transaction) -> process(message.getBody(String.class)));
    final CompletableFuture<Void> release = new CompletableFuture<>();
    private volatile boolean hangs;
    private Wire network;
    private boolean silent;
    private Watch watch;
    private HttpServer http;

    @BeforeEach
    void start() throws Exception {
        RefusedPorts ofEarlierTests = new RefusedPorts(MBEANS);
        ofEarlierTests.list().forEach(refusal -> ofEarlierTests.remove(refusal.port()));
        queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
                DEFINE QLOCAL(ORDERS) BOQNAME(BOQ)
                DEFINE QLOCAL(BOQ)
                """).start();
        network = new Wire(queueManager.port());
        sender = new Sender(queueManager.port());
        time.holdLimits(true);
        adapter.setHostName("127.0.0.1");
        adapter.setPort(String.valueOf(network.port()));
        adapter.setStateDirectory(Files.createDirectory(directory.resolve("state")).toString());
        adapter.start(server);
        console = new TestServer(MBEANS, openJournal(MBEANS), directory);
        watch = console.watch(new WatchSettings(Duration.ofSeconds(45), chat.settings(0).webhook(),
                Duration.ofSeconds(30), ""));
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> {
            String target = exchange.getRequestURI().toString();
            String body = target.equals("/metrics") ? metrics()
                    : console.commandText(target.substring("/api".length()));
            exchange.getResponseHeaders().add("Content-Type", "text/plain");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        http.start();
    }

    @AfterEach
    void stop() throws MQException {
        release.complete(null);
        if (silent) {
            disconnect();
        }
        time.holdLimits(false);
        time.resume();
        http.stop(0);
        watch.close();
        undeploy();
        adapter.stop();
        console.close();
        chat.close();
        sender.close();
        network.close();
        queueManager.close();
        server.close();
    }

    void process(String body) {
        if (body.equals("hang")) {
            hangs = true;
            Waits.join(release);
        } else if (!fixed && !body.equals("good")) {
            throw failure(body);
        }
    }

    RuntimeException failure(String body) {
        return new UncheckedIOException(body.equals("outage") ? new ConnectException("Connection refused")
                : new IOException("no exchange rate"));
    }

    Journal openJournal(MBeanServer jmx) {
        return Journal.inDirectory(directory, jmx);
    }

    /** Nothing listens at the queue manager's address any more. */
    void closeListener() {
        network.close();
    }

    /** @param settings as in {@code retryFor=900 maximumSessions=5} */
    void deploy(String settings, String... messages) throws Exception {
        send(messages);
        spec.setResourceAdapter(adapter);
        for (String setting : ("queueName=ORDERS listenerPort=" + PORT + " " + settings).strip().split(" ", -1)) {
            String[] pair = setting.split("=", 2);
            spec.getClass().getMethod("set" + Character.toUpperCase(pair[0].charAt(0)) + pair[0].substring(1),
                    String.class).invoke(spec, pair[1]);
        }
        adapter.endpointActivation(bean, spec);
    }

    void undeploy() {
        adapter.endpointDeactivation(bean, spec);
    }

    void send(String... bodies) throws Exception {
        for (String body : bodies) {
            sender.put("ORDERS", Sender.text(body));
        }
    }

    void disconnect() {
        network.refuse(true);
        network.cut();
    }

    void acceptConnections() {
        network.refuse(false);
    }

    void silenceNetwork() {
        silent = true;
        network.silent(true);
    }

    void awaitHang() {
        await().until(() -> hangs);
    }

    void awaitCondition(Condition condition) {
        await().untilAsserted(() -> assertThat(port.getCondition()).as(port.getReason()).isEqualTo(condition.name()));
    }

    /** Lets the time pass in the watch's steps. Deliveries and polls take none of it. */
    void pass(int seconds) {
        for (int passed = 0; passed < seconds; passed += STEP_SECONDS) {
            time.skip(Duration.ofSeconds(STEP_SECONDS));
            if (MBEANS.isRegistered(NAME) && !silent) {
                port.refreshWatchedQueues(0, 10_000);
                await().until(() -> hangs || (port.getActiveSessions() == 0 && !port.isStarting()));
            }
            watch.runAt(time.clock().instant());
        }
    }

    void passUntil(BooleanSupplier done) {
        await().pollInSameThread().until(() -> {
            pass(STEP_SECONDS);
            return done.getAsBoolean();
        });
    }

    String metrics() throws IOException {
        return Scrapes.of(new Ports(MBEANS), console.fleet);
    }

    String address() {
        return "127.0.0.1:" + http.getAddress().getPort();
    }

    String command(String... words) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Path password = Files.writeString(directory.resolve("password"), "right");
        String[] line = Stream.concat(Stream.of(words), Stream.of("--url", "http://" + address() + "/",
                "--user", "alice", "--password-file", password.toString())).toArray(String[]::new);
        assertThat(new CommandTree()
                .execute(new PrintStream(out, true, StandardCharsets.UTF_8), System.err, line)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Returns the alerts of a real Prometheus with the shipped rules, once they have this text. */
    String alertsOfPrometheus(String awaited) throws Exception {
        String listener = "127.0.0.1:" + FreePorts.one();
        Path configuration = Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s}
                rule_files: ['%s']
                scrape_configs: [{job_name: backstop, static_configs: [{targets: ['%s']}]}]
                """.formatted(RULES.toAbsolutePath(), address()));
        Process prometheus = new ProcessBuilder("prometheus", "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("data"), "--web.listen-address=" + listener)
                .redirectErrorStream(true).redirectOutput(Path.of("target", "prometheus-rules.log").toFile()).start();
        try {
            return await().ignoreExceptions().until(() -> {
                try (InputStream in = URI.create("http://" + listener + "/api/v1/alerts").toURL().openStream()) {
                    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
                }
            }, alerts -> alerts.contains(awaited));
        } finally {
            prometheus.destroyForcibly().waitFor();
        }
    }
}
