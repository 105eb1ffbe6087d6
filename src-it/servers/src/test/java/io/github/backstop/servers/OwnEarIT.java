// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example's EAR on a BackstopListenerPort, and every binding of the interceptor, on each server. */
@Tag("applications")
class OwnEarIT {
    private static Path home;

    private final ClientQueues queues = new ClientQueues("QM1", """
            DEFINE QLOCAL(ORDERS) BOQNAME(ORDERS.BOQ)
            DEFINE QLOCAL(ORDERS.BOQ)
            DEFINE QLOCAL(MOVED)
            """ + BindingsEar.each(bean -> "DEFINE QLOCAL('" + bean.name() + "')\n"));
    private final Site unpacked = new Site(home, queues.port(), List.of());
    private final Site site = Site.prepare("own-ear", "", queues.port(), List.of());

    @BeforeAll
    static void unpack(@TempDir Path temporary) {
        home = Distribution.unpack(temporary, 0).directory();
    }

    @AfterEach
    void stopQueueManager() {
        queues.close();
    }

    @Test
    void payara() throws IOException {
        BindingsEar.write(home, "jms/backstop");
        Payara payara = new Payara();
        try (ServerProcess server = payara.launch(site)) {
            payara.configure(unpacked, site.write(Distribution.read(unpacked, "setup/install.asadmin") + """
                    create-admin-object --raname backstop --restype io.github.backstop.ra.BackstopListenerPort \
                    --property 'queueName=ORDERS:maximumRetries=3:retryCounting=RETRIES' lp/orders
                    deploy deploy/billing.ear
                    deploy bindings.ear
                    """, "commands"));
            check(server);
        }
    }

    @Test
    void wildFly() throws IOException {
        BindingsEar.write(home, "java:/jms/backstop");
        WildFly wildFly = new WildFly();
        try (ServerProcess server = wildFly.launch(site)) {
            wildFly.configure(unpacked, site.write("""
                    cd /subsystem=resource-adapters
                    ./resource-adapter=backstop:add(archive=backstop.rar, transaction-support=XATransaction)
                    cd resource-adapter=backstop
                    ./config-properties=hostName:add(value=127.0.0.1)
                    ./config-properties=port:add(value=%d)
                    ./connection-definitions=factory:add(jndi-name=java:/jms/backstop, \
                    class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory, \
                    recovery-username=orders, recovery-password=orders)
                    ./admin-objects=orders:add(jndi-name=java:/lp/orders, \
                    class-name=io.github.backstop.ra.BackstopListenerPort)
                    ./admin-objects=orders/config-properties=queueName:add(value=ORDERS)
                    ./admin-objects=orders/config-properties=maximumRetries:add(value=3)
                    ./admin-objects=orders/config-properties=otherProperties:add(value="retryCounting=RETRIES")
                    cd /
                    deploy deploy/backstop.rar
                    deploy deploy/billing.ear
                    deploy bindings.ear
                    """.formatted(queues.port()), "commands"));
            check(server);
        }
    }

    @Test
    void liberty() throws IOException {
        BindingsEar.write(home, "jms/backstop");
        String activation = "<jmsActivationSpec id='%s'><properties.backstop/></jmsActivationSpec>";
        site.write("""
                <server>
                  <featureManager>
                    <feature>enterpriseBeansLite-4.0</feature><feature>mdb-4.0</feature><feature>cdi-4.0</feature>
                    <feature>connectors-2.1</feature><feature>messaging-3.1</feature>
                  </featureManager>
                  <executor coreThreads="20"/>
                  <resourceAdapter id="backstop" location="%1$s/deploy/backstop.rar">
                    <properties.backstop hostName="127.0.0.1" port="%2$d"/>
                  </resourceAdapter>
                  <jmsConnectionFactory jndiName="jms/backstop"><properties.backstop/></jmsConnectionFactory>
                  <adminObject jndiName="lp/orders">
                    <properties.backstop.BackstopListenerPort queueName="ORDERS" maximumRetries="3"
                        retryCounting="RETRIES"/>
                  </adminObject>
                  %3$s
                  <application type="ear" location="%1$s/deploy/billing.ear"/>
                  <application type="ear" location="%1$s/bindings.ear"/>
                </server>""".formatted(home, queues.port(), activation.formatted("billing/billing-ejb/BillingBean")
                        + BindingsEar.each(bean -> activation.formatted("bindings/beans/" + bean.name()))),
                Liberty.SERVER + "server.xml");
        site.write("com.ibm.ws.logging.console.log.level=INFO", Liberty.SERVER + "bootstrap.properties");
        try (ServerProcess server = new Liberty().launch(site)) {
            check(server);
        }
    }

    private void check(ServerProcess server) {
        theExampleProcessesRejectsAndStops(server);
        eachDeliveryCountsOnce(server);
    }

    private void theExampleProcessesRejectsAndStops(ServerProcess server) {
        queues.send("ORDERS", List.of("good", " ", "poison"));

        await().untilAsserted(() -> {
            assertThat(queues.backoutCounts("ORDERS")).as("the first delivery and three retries").containsExactly(4);
            assertThat(queues.openInputCount("ORDERS")).isZero();
        });
        assertThat(queues.texts("ORDERS.BOQ")).containsExactly(" ");
        await().until(() -> lines(server, "billed ID:") == 1);
    }

    private void eachDeliveryCountsOnce(ServerProcess server) {
        List<BindingsEar.Bean> guarded = BindingsEar.BEANS.stream().filter(bean -> bean.threshold() > 0).toList();
        guarded.forEach(bean -> queues.send(bean.name(), List.of("poison " + bean.name())));
        BindingsEar.BEANS.forEach(bean -> queues.send(bean.name(), List.of("good " + bean.name())));

        await().untilAsserted(() -> assertThat(BindingsEar.BEANS).allSatisfy(bean -> {
            assertThat(queues.depth(bean.name())).isZero();
            assertThat(lines(server, "CALLED good " + bean.name() + ".")).isOne();
            assertThat(lines(server, "CALLED poison " + bean.name() + ".")).isEqualTo(bean.threshold());
        }));
        assertThat(queues.texts("MOVED")).hasSameSizeAs(guarded).allMatch(text -> text.startsWith("poison"));
        await().untilAsserted(() -> assertThat(lines(server, "BSTP0205I")).isEqualTo(guarded.size()));
        assertThat(lines(server, "BSTP5100W")).as("beans without a policy").isOne();
        assertThat(lines(server, "BSTP0160W")).as("properties that were not copied").isZero();
    }

    private static long lines(ServerProcess server, String text) {
        return server.output().lines().filter(line -> line.contains(text)).count();
    }
}
