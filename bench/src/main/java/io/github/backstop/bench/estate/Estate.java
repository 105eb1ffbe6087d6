// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.estate;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.bench.mdb.LatencyProxy;
import io.github.backstop.bench.process.JavaCommand;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A queue manager and a sender in this JVM, and an {@link EstateServer} in another, so that its heap is its own. */
final class Estate implements AutoCloseable {
    static final String CHANNEL = "APP";
    /** Low enough that a soak reaches it early. */
    static final int JOURNAL_ENTRIES = 1000;
    private static final int BATCH = 1000;
    private static final int BODY_BYTES = 1000;

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("DEFINE CHANNEL(" + CHANNEL
            + ") CHLTYPE(SVRCONN) SHARECNV(1)\nDEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)").start();
    private final LatencyProxy proxy = new LatencyProxy(queueManager.port());
    private final Path directory = Files.createTempDirectory("backstop-estate");
    private final MQQueueManager sender;
    private final Path log;
    private final Process server;
    private final PrintStream requests;
    private final BufferedReader answers;
    private int queues;
    private int good;

    /** @param counted whether the server connects through the proxy, which counts but takes processor time */
    Estate(Path log, boolean counted) throws IOException, MQException {
        this.log = log;
        sender = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + queueManager.port() + ")"))
                .baseConnection();
        List<String> command = new ArrayList<>(
                JavaCommand.of("256m", Files.createDirectories(log.getParent())));
        command.addAll(List.of("-Dcom.sun.aas.instanceRoot=" + directory, // keeps the adapter's files there
                "-Dbackstop.journal.maxEntries=" + JOURNAL_ENTRIES, "-XX:+ExitOnOutOfMemoryError",
                "-Dcom.ibm.msg.client.commonservices.ffst.outputName=" + directory.resolve("FFDC"),
                EstateServer.class.getName(), String.valueOf(counted ? proxy.port() : queueManager.port()),
                directory.toString()));
        server = new ProcessBuilder(command).directory(directory.toFile()).redirectError(log.toFile()).start();
        requests = new PrintStream(server.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = server.inputReader(StandardCharsets.UTF_8);
    }

    static String input(int port) {
        return "IN." + port;
    }

    static String backout(int port) {
        return "BOQ." + port;
    }

    /** Defines the queues of further ports, and returns the number of the first. */
    int defineQueues(int ports) {
        IntStream.range(queues, queues + ports).forEach(port -> queueManager.mqsc("DEFINE QLOCAL(" + backout(port)
                + ") MAXDEPTH(999999)\nDEFINE QLOCAL(" + input(port) + ") MAXDEPTH(999999) BOQNAME(" + backout(port)
                + ")"));
        queues += ports;
        return queues - ports;
    }

    double ask(Request request, int... numbers) throws IOException {
        requests.println(request + IntStream.of(numbers).mapToObj(n -> " " + n).collect(Collectors.joining()));
        String answer = answers.readLine();
        if (answer == null) {
            throw new IOException(request + " failed; see " + log);
        }
        return Double.parseDouble(answer);
    }

    /** Puts persistent messages, and returns how many of them are poison. */
    int put(String queue, int count, IntPredicate isPoison) throws IOException, MQException {
        MQQueue open = sender.accessQueue(queue, CMQC.MQOO_OUTPUT);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_ASYNC_RESPONSE | CMQC.MQPMO_NEW_MSG_ID;
        int before = good;
        for (int i = 0; i < count; i++) {
            MQMessage message = new MQMessage();
            message.format = CMQC.MQFMT_STRING;
            message.persistence = CMQC.MQPER_PERSISTENT;
            message.writeString((isPoison.test(i) ? "poison" : String.valueOf(good++)) + " ".repeat(BODY_BYTES));
            open.put(message, options);
            if (i % BATCH == BATCH - 1 || i == count - 1) {
                sender.commit();
            }
        }
        open.close();
        return count - (good - before);
    }

    /** Takes the first message, as another program would. */
    void take(String queue) throws MQException {
        MQQueue open = sender.accessQueue(queue, CMQC.MQOO_INPUT_SHARED);
        open.get(new MQMessage());
        open.close();
    }

    /** Waits until each good message was processed, the input queues are empty, and just the poison was moved. */
    void awaitDelivery(int firstPort, int ports, int poison) throws IOException {
        ask(Request.AWAIT_PROCESSED, good);
        Waits.until("the input queues are empty, and the backout queues hold " + poison, () ->
                IntStream.range(firstPort, firstPort + ports).allMatch(port -> depth(input(port)) == 0)
                        && IntStream.range(firstPort, firstPort + ports).map(port -> depth(backout(port))).sum()
                        == poison);
    }

    int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    void discardMessages() {
        queueManager.discardMessages();
    }

    /** Closes all of the server's sockets. */
    void cut() {
        queueManager.mqsc("STOP CHANNEL(" + CHANNEL + ") MODE(FORCE) STATUS(INACTIVE)");
    }

    long roundTrips() {
        return proxy.roundTrips();
    }

    int connections() {
        return proxy.connections();
    }

    @Override
    public void close() throws IOException {
        server.destroyForcibly().onExit().join();
        proxy.close();
        queueManager.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
