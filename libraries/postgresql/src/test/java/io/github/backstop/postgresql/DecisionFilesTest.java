// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionFilesTest {
    /** Every later version must read this. */
    private static final String NAME = "3db70ca6-d758-3085-9dea-93960c34b321.commit";
    private static final String FORMAT_1 = """
            #Sat Dec 26 12:00:00 UTC 2026
            database=jdbc\\:postgresql\\://db.example\\:5432/shop
            gid=4871251_/+8\\=_AQ\\=\\=
            format=1
            user=müller
            """;
    private static final Decision DECISION = new Decision(new BranchId(4871251, "/+8=", "AQ=="), Outcome.COMMIT,
            "jdbc:postgresql://db.example:5432/shop", "müller");

    @TempDir
    Path directory;

    @Test
    void readsFormat1() throws IOException {
        Files.writeString(directory.resolve(NAME), FORMAT_1);

        assertThat(new DecisionFiles(directory).load()).containsExactly(DECISION);
    }

    @Test
    void anInterruptedThreadCanSave() {
        DecisionFiles files = new DecisionFiles(directory.resolve("new"));

        Thread.currentThread().interrupt();
        files.save(DECISION);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(files.load()).containsExactly(DECISION);
    }

    @ParameterizedTest
    @CsvSource({"format=1, format=2", "user=, other=", "4871251, 4871252", "4871251_, ''", "/+8, ???", "ü, \\u00"})
    void aDamagedFileIsKeptAndStillCountsAsACommit(String good, String bad) throws IOException {
        Files.writeString(directory.resolve(NAME), FORMAT_1.replace(good, bad));
        DecisionFiles files = new DecisionFiles(directory);

        assertThat(files.load()).isEmpty();
        assertThat(files.hasCommit(DECISION.branch())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'', com.sun.aas.instanceRoot, /domain1, /domain1/backstop",
        "'', com.sun.aas.instanceRoot, /tmp/payaramicro-rt12tmp, /home/shop/.backstop",
        "'', jboss.server.data.dir, /data, /data/backstop", "'', server.output.dir, /shop/, /shop/backstop",
        "/volume, server.output.dir, /shop, /volume"})
    void theDefaultDirectoryIsTheServers(String given, String property, String value, Path expected) {
        Properties system = new Properties();
        system.setProperty("user.home", "/home/shop");
        system.setProperty(property, value);

        assertThat(DecisionFiles.of(given, system).directory()).isEqualTo(expected.resolve("postgresql"));
    }
}
