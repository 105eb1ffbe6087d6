// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.OwnThreads;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A socket that closes during the TLS handshake has the same reason, 2397, as a refused certificate. */
@Tag("client")
class HandshakeCutTest {
    enum Peer { CLOSES, RESETS, REFUSES }

    private static final byte[] HANDSHAKE_FAILURE_ALERT = {21, 3, 3, 0, 2, 2, 40};

    @ParameterizedTest
    @CsvSource({"CLOSES, CONNECTION_LOST", "RESETS, CONNECTION_LOST", "REFUSES, CONSUMER_FAILED"})
    void onlyACutIsALostConnection(Peer peer, MqFailure.Kind kind) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            OwnThreads.start("listen", "handshake", () -> serve(listener, peer));
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setHostName("127.0.0.1");
            adapter.setPort(String.valueOf(listener.getLocalPort()));
            adapter.setSslCipherSuite("TLS_AES_128_GCM_SHA256");
            adapter.setSslPeerName("CN=QM1");
            MqConnections connections = new MqConnections(ConnectionSettings.of(adapter, null));

            assertThat(List.of(catchThrowable(connections::baseConnection), catchThrowable(connections::connection)))
                    .allSatisfy(thrown -> assertThat(MqFailure.of(thrown).kind()).as("%s", MqFailure.of(thrown))
                            .isEqualTo(kind));
        }
    }

    private static void serve(ServerSocket listener, Peer peer) {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                DataInputStream hello = new DataInputStream(socket.getInputStream());
                hello.skipNBytes(3);
                hello.skipNBytes(hello.readUnsignedShort());
                socket.setSoLinger(peer == Peer.RESETS, 0);
                if (peer == Peer.REFUSES) {
                    socket.getOutputStream().write(HANDSHAKE_FAILURE_ALERT);
                }
            } catch (IOException e) {
                // the client has gone, or the test is over
            }
        }
    }
}
