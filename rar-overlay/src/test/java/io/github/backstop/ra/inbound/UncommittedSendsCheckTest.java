// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.ServerReport;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.UUID;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check names an application that has lost sends, in a delivery or outside one. */
@Tag("client")
class UncommittedSendsCheckTest {
    private final Site site = new Site(ReplyingSite.QUEUES);
    private final String application = "shop-" + UUID.randomUUID();

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void anEjbThatIgnoresTheExceptionOfItsCloseFailsTheCheck() throws Exception {
        ConnectionFactory factory = factory();
        site.start("port", TestBean.transacted("bean", (message, transaction) -> { }), spec -> { });
        assertThat(findings()).isEmpty();

        for (int call = 0; call < 3; call++) {
            sendWithoutCommit(factory);
        }

        assertThat(findings()).singleElement().satisfies(found -> {
            assertThat(found.rule()).isEqualTo("UNCOMMITTED_SENDS");
            assertThat(found.severity()).isEqualTo(Finding.Severity.WARNING);
            assertThat(found.text()).contains("3 messages");
        });
    }

    /** A bean that throws takes none of its sends for done. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesABeanUnlessItThrows(boolean throwing) throws Exception {
        ConnectionFactory factory = factory();
        ListenerPortMXBean port = site.start("port", TestBean.withoutTransaction("bean", (message, transaction) -> {
            sendWithoutCommit(factory);
            if (throwing) {
                throw new IllegalStateException("the database is down");
            }
        }), spec -> { });

        site.send("order");

        await().until(() -> port.getState().equals("STOPPED"));
        assertThat(findings()).hasSize(throwing ? 0 : 1);
    }

    private ConnectionFactory factory() throws Exception {
        BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();
        managed.setResourceAdapter(site.adapter());
        return (ConnectionFactory) managed.createConnectionFactory();
    }

    private void sendWithoutCommit(ConnectionFactory factory) {
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(new URLClassLoader(application, new URL[0], original));
        try {
            JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED);
            context.createProducer().send(context.createQueue("OUT"), "invoice");
            assertThat(catchThrowable(context::close)).hasMessageContaining("never committed");
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    private List<Finding> findings() throws JMException {
        CheckMXBean check = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=Check,name=\"port\""), CheckMXBean.class);
        return ServerReport.ofRows(check.checkServer(new String[] {"port"})).findings().stream()
                .filter(found -> found.subject().equals("application " + application)).toList();
    }
}
