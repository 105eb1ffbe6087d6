// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** 30 ports with the default engine. On one of them 3,000 payments fail for three causes and are backed out. */
final class Incident {

    static final int PAYMENTS = 3000;
    static final List<String> QUEUES = List.of("ACCOUNTS", "ADDRESSES", "AUDIT", "BILLING", "CARDS", "CATALOG",
            "CLAIMS", "CONTRACTS", "COUPONS", "CUSTOMERS", "DELIVERIES", "DUNNING", "EMAIL", "FRAUD", "INVOICES",
            "LEDGER", "LOYALTY", "OFFERS", "PAYMENTS", "PRICES", "QUOTES", "REFUNDS", "RETURNS", "REVIEWS", "SHIPPING",
            "STOCK", "SUPPLIERS", "TAX", "TRACKING", "WAREHOUSE");

    private final Installation installation;
    private final Path directory;

    Incident(Installation installation) throws IOException {
        this.installation = installation;
        directory = Files.createTempDirectory(Installation.TARGET, "incident");
    }

    void stage() throws Exception {
        EmbeddedQueueManager queueManager = installation.queueManager();
        QUEUES.forEach(queue -> queueManager.mqsc("""
                DEFINE QLOCAL(%1$s.BOQ)
                DEFINE QLOCAL(%1$s.TRASH)
                DEFINE QLOCAL(%1$s) BOTHRESH(1) BOQNAME(%1$s.BOQ)
                """.formatted(queue)));
        queueManager.mqsc("""
                DEFINE QLOCAL(PARKED)
                ALTER QLOCAL(RETURNS) BOQNAME(REFUNDS.BOQ)
                ALTER QLOCAL(SHIPPING) BOTHRESH(10)
                """);
        beginOutage();
        try (JMSContext context = installation.connect()) {
            IntStream.range(0, PAYMENTS).forEach(i -> send(context, "PAYMENTS", order(i), fault(i)));
        }
        // or Payara logs several stack traces for each failure
        installation.server().asadmin("set-log-levels",
                "javax.enterprise.ejb.container=SEVERE:javax.enterprise.system.container.ejb.mdb=SEVERE");
        installation.server().asadmin("deploy", ShopApplication.write(directory, QUEUES).toString());
        await("the payments to be backed out").atMost(Duration.ofMinutes(15))
                .until(() -> queueManager.queue("PAYMENTS.BOQ").depth() == PAYMENTS);
    }

    static void send(JMSContext context, String queue, String order, String fault) {
        producer(context, order, fault).send(context.createQueue(queue), """
                {"order":"%s","amount":129.90,"card":{"holder":"CARDHOLDER","verified":true}}""".formatted(order));
    }

    static JMSProducer producer(JMSContext context, String order, String fault) {
        return context.createProducer().setJMSCorrelationID(order).setProperty("fault", fault);
    }

    static List<String> ordersWith(String fault) {
        return IntStream.range(0, PAYMENTS).filter(i -> fault(i).equals(fault)).mapToObj(Incident::order).toList();
    }

    private static String order(int index) {
        return "ORD-" + (100_000 + index);
    }

    /** Interleaved, so that no cause is a stretch of the queue. */
    private static String fault(int index) {
        return List.of("database", "currency", "database", "customer", "database", "currency").get(index % 6);
    }

    void beginOutage() throws IOException {
        Files.writeString(directory.resolve("outage"), "");
        Files.writeString(directory.resolve("booked"), "");
    }

    /** Ends all three causes, so that a message that is resent by mistake is booked and noticed. */
    void endOutage() throws IOException {
        Files.delete(directory.resolve("outage"));
    }

    List<String> booked() throws IOException {
        return Files.readAllLines(directory.resolve("booked"));
    }
}
