// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.broker.ActiveMqBroker;
import io.github.backstop.bench.broker.Broker;
import io.github.backstop.bench.broker.MqClient;
import io.github.backstop.bench.mdb.app.MeteredBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.database.DatabaseServer;
import jakarta.jms.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Both brokers in this JVM, each behind a proxy, and a Payara Micro that receives from them. */
final class Testbed implements AutoCloseable {

    final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("BENCH").start();
    final LatencyProxy mqProxy = new LatencyProxy(queueManager.port());
    final PayaraMicro server;
    private final Broker activeMq = ActiveMqBroker.start();
    private final LatencyProxy activeMqProxy = new LatencyProxy(activeMq.port());
    private final Connection mqSender = MqClient.factory(queueManager.port()).createConnection();
    private final Connection activeMqSender = ActiveMqBroker.client(activeMq.port()).createConnection();
    private final List<Receiver> receivers;

    /** The console brings the failure journal. */
    Testbed(Path logs, List<Receiver> receivers, boolean console) throws Exception {
        this(logs, receivers, console, PayaraMicro.ARCHIVES.resolve("backstop.rar"));
    }

    /** @param adapter a file named backstop.rar */
    Testbed(Path logs, List<Receiver> receivers, boolean console, Path adapter) throws Exception {
        this.receivers = receivers;
        queueManager.mqsc("DEFINE QLOCAL(BACKOUT) MAXDEPTH(999999999)\nDEFINE QLOCAL(REPLIES) MAXDEPTH(999999999)");
        receivers.forEach(receiver -> queueManager.mqsc("DEFINE QLOCAL(" + receiver.queue()
                + ") MAXDEPTH(999999999) BOTHRESH(" + (receiver.retries() ? 0 : 3) + ") BOQNAME(BACKOUT)"));
        Path directory = Files.createTempDirectory(Files.createDirectories(logs), "payara");
        BeanArchive.write(directory.resolve("beans.war"), receivers, MeteredBean.class);
        String commands = backstopCommands(mqProxy.port(), adapter);
        if (receivers.stream().anyMatch(receiver -> receiver.kind() == Receiver.Kind.ACTIVEMQ)) {
            commands += activeMqCommands(activeMqProxy.port(), PayaraMicro.ARCHIVES.resolve("activemq.rar"));
        }
        if (console) {
            commands += "deploy \"" + PayaraMicro.ARCHIVES.resolve("backstop-console.war") + "\"\n";
        }
        // Payara 7 disables the SLF4J inside ActiveMQ's RAR.
        server = new PayaraMicro(directory, commands + "deploy beans.war\n",
                "--addlibs", DatabaseServer.jarOf("org.slf4j.LoggerFactory").toString());
    }

    void awaitStart() throws Exception {
        await("the server's start", () -> server.hasLogged("ready in"));
        if (server.hasLogged("Boot Command deploy failed")) {
            throw new IllegalStateException("a deployment failed; see server.log");
        }
        server.ask("table");
        for (Receiver receiver : receivers) {
            if (receiver.kind() == Receiver.Kind.BARE) {
                server.ask("loop", "port", mqProxy.port(), "queue", receiver.queue(), "sessions", receiver.sessions());
            }
        }
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        for (long pause = 5; !condition.call(); pause = Math.min(2 * pause, 200)) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(10)) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            Thread.sleep(pause);
        }
    }

    void roundTrip(int millis) {
        mqProxy.roundTrip(millis);
        activeMqProxy.roundTrip(millis);
    }

    /** Returns how many the proxy in front of the receiver's broker has seen. */
    long roundTrips(Receiver receiver) {
        return (receiver.kind() == Receiver.Kind.ACTIVEMQ ? activeMqProxy : mqProxy).roundTrips();
    }

    /** Returns a connection that bypasses the proxy. */
    Connection sender(Receiver receiver) {
        return receiver.kind() == Receiver.Kind.ACTIVEMQ ? activeMqSender : mqSender;
    }

    int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    @Override
    public void close() throws IOException {
        try (queueManager; activeMq; mqProxy; activeMqProxy; mqSender; activeMqSender) {
            server.close();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private static String backstopCommands(int port, Path adapter) {
        return """
            create-resource-adapter-config --property hostName=127.0.0.1:port=%d:queueWatchInterval=0 backstop
            deploy "%s"
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport XATransaction --steadypoolsize 0 replies
            create-connector-resource --poolname replies jms/replies
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport XATransaction --steadypoolsize 0 --property producerCacheSize=8 caching
            create-connector-resource --poolname caching jms/caching
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport XATransaction --steadypoolsize 0 --maxpoolsize 250 large
            create-connector-resource --poolname large jms/large
            create-connector-connection-pool --raname backstop --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport XATransaction --steadypoolsize 0 --maxpoolsize 250 other
            create-connector-resource --poolname other jms/other
            create-jdbc-connection-pool --datasourceclassname org.h2.jdbcx.JdbcDataSource \
            --restype javax.sql.XADataSource --property url=jdbc\\:h2\\:mem\\:rows;DB_CLOSE_DELAY\\=-1 rows
            create-jdbc-resource --connectionpoolid rows jdbc/rows
            """.formatted(port, adapter);
    }

    private static String activeMqCommands(int port, Path adapter) {
        return """
            create-resource-adapter-config --property ServerUrl=tcp\\://127.0.0.1\\:%d activemq
            deploy "%s"
            create-connector-connection-pool --raname activemq --connectiondefinition jakarta.jms.ConnectionFactory \
            --transactionsupport XATransaction --steadypoolsize 0 activemq-replies
            create-connector-resource --poolname activemq-replies jms/activemq
            """.formatted(port, adapter);
    }
}
