// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.naming.InitialContext;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.ResourceAdapterArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Pools that reach a channel which requires a password and has no TLS. The credentials are the adapter's. */
@ExtendWith(ArquillianExtension.class)
@Tag("slow")
class PoolSecurityIT {
    private static final String PASSWORD = "app-Secret1";
    private static final Pattern LISTENING = Pattern.compile("listening on [\\d.]+:(\\d+)\\s");

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "adapter", managed = false, testable = false)
    static ResourceAdapterArchive adapter() {
        return Archives.rar();
    }

    @Test
    void aPoolInheritsTheAdaptersUserAndNeverFallsBackToClearText() throws Exception {
        Path log = Path.of(System.getProperty("it.target"), "pool-security.log");
        try (AutoCloseable queueManager = startQueueManager(log)::destroy;
                AutoCloseable adapter = deployAdapter(awaitPort(log));
                AutoCloseable plain = createPool("jms/inheriting", Map.of());
                AutoCloseable tls = createPool("jms/tls",
                        Map.of("sslCipherSuite", "TLS_AES_256_GCM_SHA384", "sslPeerName", "CN=QM1"))) {
            ConnectionFactory inheriting = InitialContext.doLookup("jms/inheriting");
            ConnectionFactory encrypted = InitialContext.doLookup("jms/tls");

            assertThat(echo(inheriting.createContext())).isEqualTo("order");
            assertThat(echo(inheriting.createContext(null, null))).isEqualTo("order");
            assertThat(echo(inheriting.createContext("app", PASSWORD))).isEqualTo("order");
            assertThatThrownBy(() -> echo(inheriting.createContext("app", "wrong")))
                    .isInstanceOf(JMSSecurityRuntimeException.class);
            assertThatThrownBy(() -> echo(encrypted.createContext())).hasStackTraceContaining("2397");
        }
    }

    private static String echo(JMSContext context) {
        try (context) {
            Queue queue = context.createQueue("DEV.QUEUE.1");
            context.createProducer().send(queue, "order");
            return context.createConsumer(queue).receiveBody(String.class, 60_000);
        }
    }

    private static Process startQueueManager(Path log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", Archives.queues() + "/*", "io.github.backstop.qmgr.StandaloneQueueManager", "--developer",
                "--port", "0").redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("MQ_APP_PASSWORD", PASSWORD);
        return builder.start();
    }

    private static String awaitPort(Path log) {
        return await()
                .until(() -> LISTENING.matcher(Files.readString(log)).results().findFirst(), Optional::isPresent)
                .orElseThrow().group(1);
    }

    private AutoCloseable deployAdapter(String port) {
        Asadmin.run("create-resource-adapter-config", "--property", "hostName=127.0.0.1:port=" + port
                + ":channel=DEV.APP.SVRCONN:userName=app:password=" + PASSWORD, "backstop");
        deployer.deploy("adapter");
        return () -> {
            Asadmin.run("delete-resource-adapter-config", "backstop");
            deployer.undeploy("adapter");
        };
    }

    private static AutoCloseable createPool(String name, Map<String, String> properties) {
        ConnectorPool pool = new ConnectorPool("backstop", "jakarta.jms.ConnectionFactory", name);
        pool.create("XATransaction", properties);
        return pool::delete;
    }
}
