// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.constants.CMQXC;
import com.sun.net.httpserver.HttpServer;
import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.KeptDir;
import jakarta.jms.Connection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RouteTest {
    private final EmbeddedQueueManager first = EmbeddedQueueManager.named("QM1").start();

    @AfterEach
    void stop() {
        first.close();
    }

    private static String address(EmbeddedQueueManager queueManager) {
        return "127.0.0.1(" + queueManager.port() + ")";
    }

    @ParameterizedTest
    @EnumSource
    void reachesAGivenQueueManagerOrNone(ClientApi api) throws Exception {
        try (EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").start();
                Connection known = new MqConnector(Map.of("connectionNameList", address(second))).connection()) {
            String id = MqConnector.queueManagerId(known);

            api.connect(Map.of("connectionNameList", address(first) + "," + address(second)), id);
            assertThatThrownBy(() -> api.connect(Map.of("connectionNameList", address(first)), id))
                    .hasMessageContaining(id + " is not available. The connection reached QM1_");
        }
    }

    @ParameterizedTest
    @EnumSource
    void namesTheMissingNativeLibraryOrFallsBackToTcp(ClientApi api) throws Exception {
        assertThat(api.failure(Map.of("transportType", "BINDINGS"))).contains("Add its directory to java.library.path");
        api.connect(Map.of("transportType", "BINDINGS_THEN_CLIENT", "connectionNameList", address(first)));
    }

    @ParameterizedTest
    @EnumSource
    void connectsToAMemberOfAGroup(ClientApi api, @KeptDir Path directory) throws Exception {
        String table = Files.writeString(directory.resolve("ccdt.json"),
                ClientChannelTable.of(ClientChannel.to(first)).json().replace("QM1", "GROUP")).toUri().toString();

        api.connect(Map.of("ccdtURL", table, "queueManager", "*GROUP"));
        assertThat(api.failure(Map.of("ccdtURL", table, "queueManager", "GROUP"))).contains("2058");
    }

    /** The embedded queue manager does not compress, so this reads the offer in the client's first segment. */
    @ParameterizedTest
    @EnumSource
    void offersTheConfiguredCompression(ClientApi api) throws Exception {
        int headerList = 132;
        CompletableFuture<String> client;
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(60_000);
            client = CompletableFuture.supplyAsync(() -> api.failure(Map.of(
                    "connectionNameList", "127.0.0.1(" + listener.getLocalPort() + ")",
                    "headerCompression", "SYSTEM,NONE", "messageCompression", "zlibfast RLE")));
            try (Socket socket = listener.accept()) {
                assertThat(socket.getInputStream().readNBytes(headerList + 4)).endsWith(CMQXC.MQCOMPRESS_SYSTEM,
                        CMQXC.MQCOMPRESS_NONE, CMQXC.MQCOMPRESS_ZLIBFAST, CMQXC.MQCOMPRESS_RLE);
            }
        }
        client.join();
    }

    @ParameterizedTest
    @EnumSource
    void hidesTheCredentialsOfAChannelTable(ClientApi api) throws Exception {
        HttpServer empty = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        empty.start();
        try {
            String host = "127.0.0.1:" + empty.getAddress().getPort();
            for (String tls : List.of("false", "true")) { // with a TLS property, Backstop reads the table first
                assertThat(api.failure(Map.of("queueManager", "QM1", "sslFipsRequired", tls,
                        "ccdtURL", "http://u:sesame@" + host + "/t.json?token=sesame")))
                        .contains("http://***@" + host + "/t.json?***").doesNotContain("sesame");
            }
        } finally {
            empty.stop(0);
        }
    }
}
