// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OversizeTableTest {

    /** With a TLS property, the table is also read to check its ciphers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableOverTheLimitIsRefusedBeforeTheClientReadsIt(boolean tls, @TempDir Path directory) throws IOException {
        Path table = directory.resolve("ccdt.json");
        try (RandomAccessFile sparse = new RandomAccessFile(table.toFile(), "rw")) {
            sparse.setLength((16 << 20) + 1);
        }
        Map<String, String> properties = new HashMap<>(Map.of("ccdtURL", table.toUri().toString(),
                "queueManager", "QM1"));
        if (tls) {
            properties.put("sslTrustStore", System.getProperty("java.home") + "/lib/security/cacerts");
        }
        MqConnector connector = new MqConnector(properties);

        assertThatThrownBy(connector::baseConnection).hasMessageContainingAll("ccdt.json", "larger than 16 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "{\"a\":"})
    void soIsOneWhoseDepthWouldOverflowTheStack(String level, @TempDir Path directory) throws IOException {
        Path table = Files.writeString(directory.resolve("ccdt.json"), "{\"channel\":" + level.repeat(200_000));
        MqConnector connector = new MqConnector(Map.of("ccdtURL", table.toUri().toString(), "queueManager", "QM1"));

        assertThatThrownBy(connector::baseConnection)
                .hasMessageEndingWith("ccdt.json: it is nested deeper than 100 levels, the limit for a channel table");
    }

    @Test
    void bracketsInAStringAreNoLevels(@TempDir Path directory) throws IOException {
        Path table = Files.writeString(directory.resolve("ccdt.json"),
                "{\"channel\":[],\"note\":\"\\\"" + "[".repeat(200) + "\"}");

        assertThat(ChannelTable.read(table.toUri().toURL()).entries("QM1")).isEmpty();
    }

    @Test
    void soIsASmallerOneWhoseObjectsWouldFillTheHeap(@TempDir Path directory) throws IOException {
        Path table = Files.writeString(directory.resolve("ccdt.json"),
                "{\"channel\":[" + "{},".repeat(500_000) + "{}]}");

        assertThatThrownBy(() -> ChannelTable.read(table.toUri().toURL()))
                .hasMessage("larger than 500000 objects and arrays, the limit for a channel table");
    }
}
