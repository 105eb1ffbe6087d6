// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.inbound.ChildJvm;
import io.github.backstop.ra.mq.MqConnections;
import jakarta.jms.JMSException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate and the guard of the node id together. The guard finds Payara once in a JVM, so the server is a child. */
@Tag("slow")
class RecoveryUnderNewHostNameTest {
    private static final String RECOVERED = "recovery goes on";
    private static final Path CRASH_MARKER = Path.of("src/test/resources/released/4258050b/QM1.active");
    private static final Path OLD_HOSTS_ID =
            Path.of("../libraries/platform/src/test/resources/released/0.11.0/server.node-id");

    /** On the tests' own class path, these would make every test look like this server. */
    private static final Map<String, String> PAYARA = Map.of(
            "TransactionServiceProperties", "package com.sun.jts.jta; public class TransactionServiceProperties { }",
            "TransactionManagerImpl", """
                    package com.sun.jts.jta;
                    public class TransactionManagerImpl { public static void getTransactionManagerImpl() { } }""",
            "Configuration", """
                    package com.sun.jts.CosTransactions;
                    public class Configuration {
                        public static String getServerName() { return "new-host,server,P100"; }
                        public static void setServerName(String name, boolean recoverable) { }
                        public static String getPropertyValue(String name) { return "new-host"; }
                        public static boolean isDBLoggingEnabled() { return false; }
                    }""");

    @TempDir
    Path root;

    /** Connects as Payara's recovery does. The queue manager then fails, before it has listed its branches. */
    static final class Server {
        private Server() { }

        public static void main(String[] none) throws JMSException {
            try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start()) {
                ConnectionSettings settings = settings(queueManager.port());
                CrashRecoveryGate.shared().connect(settings, new MqConnections(settings)::xaConnection, connection -> {
                    String qmid = MqConnections.queueManagerId(connection);
                    queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
                    return qmid;
                });
            }
            System.out.println(RECOVERED);
        }
    }

    private static ConnectionSettings settings(int port) {
        BackstopResourceAdapter adapter = new BackstopResourceAdapter();
        adapter.setConnectionNameList("127.0.0.1(" + port + ")");
        adapter.setQueueManager("QM1");
        return ConnectionSettings.of(adapter, null);
    }

    /** Without the list, a branch with the old id may still be prepared, and recovery would ignore it. */
    @Test
    void aQueueManagerThatGaveNoListIsNotTakenToHaveNoBranches() throws Exception {
        Path files = Files.createDirectory(root.resolve("backstop"));
        Path marker = Files.copy(CRASH_MARKER, files.resolve("QM1.active"));
        Path nodeId = Files.copy(OLD_HOSTS_ID, files.resolve("server.node-id"));
        Process server = startServer();
        try {
            awaitLine("BSTP0441W");
            Files.delete(marker);

            assertThat(awaitLine("BSTP0451E")).contains("has not listed its branches");
            assertThat(log()).noneMatch(RECOVERED::equals);

            Files.delete(nodeId);
            awaitLine(RECOVERED);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private Process startServer() throws IOException {
        Path classes = Files.createDirectory(root.resolve("payara"));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        for (Map.Entry<String, String> source : PAYARA.entrySet()) {
            arguments.add(Files.writeString(classes.resolve(source.getKey() + ".java"), source.getValue()).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();

        ProcessBuilder server = ChildJvm.of(Server.class, root, List.of("-Dcom.sun.aas.instanceRoot=" + root));
        int classPath = server.command().indexOf("-cp") + 1;
        server.command().set(classPath, classes + File.pathSeparator + server.command().get(classPath));
        return server.redirectOutput(root.resolve("server.log").toFile()).start();
    }

    private List<String> log() throws IOException {
        return Files.readAllLines(root.resolve("server.log"), StandardCharsets.ISO_8859_1);
    }

    private String awaitLine(String text) throws IOException {
        await().untilAsserted(() -> assertThat(log()).anyMatch(line -> line.contains(text)));
        return log().stream().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }
}
