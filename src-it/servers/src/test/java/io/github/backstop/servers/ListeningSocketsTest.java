// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListeningSocketsTest {
    @Test
    void findsTheTcpAndUdpSocketsOfAProcess() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket tcp = new ServerSocket(0, 1, loopback);
                DatagramSocket udp = new DatagramSocket(0, loopback)) {
            assertThat(ListeningSockets.of(List.of(ProcessHandle.current())))
                    .anyMatch(socket -> socket.endsWith(":" + tcp.getLocalPort()))
                    .anyMatch(socket -> socket.endsWith(":" + udp.getLocalPort()))
                    .allMatch(ListeningSockets::isLoopback);
        }
    }

    @Test
    void wildcardAndNetworkAddressesAreNotLoopback() {
        assertThat(List.of("*:8080", "192.0.2.127:8080", "[2001:db8::1]:8080")).noneMatch(ListeningSockets::isLoopback);
    }
}
