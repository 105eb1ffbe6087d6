// SPDX-License-Identifier: Apache-2.0
package example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.File;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/** The application in a JVM of its own, with its queue manager, PostgreSQL and the price service. */
final class Shop implements AutoCloseable {
    private static final List<DatagramSocket> PORT_LOCKS = new ArrayList<>();
    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    final Prices prices = new Prices();
    final Postgres postgres;
    EmbeddedQueueManager queueManager;
    Process application;
    private final int mqPort = freePort();
    private final int httpPort = freePort();
    private final Path directory;
    private int ordered;

    Shop(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        postgres = new Postgres(directory);
        startQueueManager();
        queueManager.mqsc(Files.readString(Path.of("test-classes", "orders.mqsc")));
    }

    /**
     * Reserves a port for a program that starts later or restarts. The system assigns none this low, and the UDP port
     * of the same number is a lock against tests in other JVMs.
     */
    static int freePort() {
        for (int port = 10_000; port < 32_768; port++) {
            try {
                PORT_LOCKS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (IOException inUse) {
                // try the next
            }
        }
        throw new IllegalStateException("No port is free");
    }

    static void until(String what, Callable<Boolean> condition) {
        await(what).ignoreExceptions().atMost(Duration.ofMinutes(4)).until(condition);
    }

    void startQueueManager() {
        queueManager = EmbeddedQueueManager.named("QM1").developerDefaults().port(mqPort)
                .store(directory.resolve("queues")).start();
    }

    /** Starts the application, whose log is target/application.log, and waits for its port. */
    void start(String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
                System.getProperty("java.class.path"), OrdersApplication.class.getName(), "--server.port=" + httpPort,
                "--mq.connection-name=127.0.0.1(" + mqPort + ")", "--prices.url=" + prices.url(),
                "--spring.datasource.url=" + postgres.url(), "--backstop.state-directory=" + directory));
        words.addAll(List.of(arguments));
        application = new ProcessBuilder(words).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("application.log"))).start();
        until("the port", () -> !application.isAlive() || port().matches(".*(STARTED|OPERATOR).*"));
        assertThat(application.isAlive()).isTrue();
    }

    RestClient actuator() {
        return RestClient.create("http://127.0.0.1:" + httpPort + "/actuator");
    }

    String port() {
        return actuator().get().uri("/listenerports").retrieve().body(String.class);
    }

    private JMSContext connect(int mode) throws JMSException {
        return new OrdersApplication().connectionFactory("127.0.0.1(" + mqPort + ")", "DEV.APP.SVRCONN")
                .createContext(mode);
    }

    /** Sends further good orders, with the other texts among them. */
    void order(int good, String... others) throws JMSException {
        List<String> texts = new ArrayList<>(IntStream.range(ordered, ordered + good).mapToObj(String::valueOf)
                .toList());
        ordered += good;
        IntStream.range(0, others.length).forEach(n -> texts.add(n * good / others.length, others[n]));
        try (JMSContext context = connect(JMSContext.SESSION_TRANSACTED)) {
            texts.forEach(text -> context.createProducer().send(context.createQueue("ORDERS"), text));
            context.commit();
        }
    }

    int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    private List<String> texts(String queue) throws JMSException {
        try (JMSContext context = connect(JMSContext.AUTO_ACKNOWLEDGE)) {
            List<String> texts = new ArrayList<>();
            for (Enumeration<?> all = context.createBrowser(context.createQueue(queue)).getEnumeration();
                    all.hasMoreElements();) {
                texts.add(((Message) all.nextElement()).getBody(String.class));
            }
            return texts;
        }
    }

    /** Waits until the queue is empty. Each good order must then have one row and one confirmation. */
    void requireBackedOutOnly(String... poison) throws JMSException {
        until("an empty queue", () -> queueManager.queue("ORDERS").browse().isEmpty());
        List<Integer> good = IntStream.range(0, ordered).boxed().toList();
        assertThat(texts("ORDERS.BACKOUT")).containsExactlyInAnyOrder(poison);
        assertThat(texts("CONFIRMATIONS"))
                .containsExactlyInAnyOrderElementsOf(good.stream().map(number -> "confirmed " + number).toList());
        assertThat(new JdbcTemplate(new DriverManagerDataSource(postgres.url()))
                .queryForList("select number from orders order by number", Integer.class)).isEqualTo(good);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        Stream.ofNullable(application).forEach(process -> process.destroyForcibly().onExit().join());
        queueManager.close();
        prices.close();
        postgres.stop();
    }
}
