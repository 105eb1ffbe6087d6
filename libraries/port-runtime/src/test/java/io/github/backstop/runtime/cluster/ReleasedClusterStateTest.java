// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each release wrote the messages in its directory. They must never be edited. */
class ReleasedClusterStateTest {

    private static final ClusterState STOPPED = new ClusterState(new MemberStop(1767323045678L, "payara1", "POISON",
            "3 failed deliveries: Größe=0", "ID:4711", 3, Instant.parse("2026-01-02T03:04:05.678Z")), 20, 10);

    private static String message(String release, String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/released", release, name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"acf054e", "1ec70a2e"})
    void aReleasedMessageIsReadWhole(String release) throws IOException {
        assertThat(StateText.parse(message(release, "cluster-stop.txt"))).isEqualTo(STOPPED);
        assertThat(StateText.parse(message(release, "cluster-empty.txt"))).isEqualTo(ClusterState.EMPTY);
    }

    /** During a rolling upgrade, released servers read what this one publishes. */
    @ParameterizedTest
    @ValueSource(strings = {"acf054e", "1ec70a2e"})
    void aNewMessageHasEveryPropertyOfAReleasedOne(String release) throws IOException {
        assertThat(StateText.of(STOPPED).lines()).containsAll(
                message(release, "cluster-stop.txt").lines().filter(line -> !line.startsWith("#")).toList());
    }
}
