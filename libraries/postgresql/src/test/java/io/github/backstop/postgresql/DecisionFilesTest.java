// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.jdbc.internal.Account;
import io.github.backstop.jdbc.internal.BranchId;
import io.github.backstop.jdbc.internal.Decision;
import io.github.backstop.jdbc.internal.DecisionFiles;
import io.github.backstop.jdbc.internal.Outcome;
import io.github.backstop.testing.database.LoggedLines;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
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
            new Account("jdbc:postgresql://db.example:5432/shop", "", "müller"));

    @RegisterExtension
    final LoggedLines log = new LoggedLines();

    @TempDir
    Path directory;

    @Test
    void readsFormat1() throws IOException {
        Files.writeString(directory.resolve(NAME), FORMAT_1);

        assertThat(new DecisionFiles(directory).load()).containsExactly(DECISION);
    }

    @Test
    void readsTheCommitAndTheRollbackThatAReleaseWrote() {
        assertThat(new DecisionFiles(Path.of("src/test/resources/released/c18caf97")).load())
                .containsExactlyInAnyOrder(DECISION, new Decision(new BranchId(4871251, "/+8=", "Ag=="),
                        Outcome.ROLLBACK, DECISION.account()));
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
    @CsvSource({"format=1, format=2, format is not 1", "user=, other=, has no user", "4871251, 4871252, does not match",
        "4871251_, '', invalid gid", "/+8, ???, base64", "ü, \\u00, Malformed", "=jdbc, =, not a PostgreSQL URL"})
    void aDamagedFileIsKeptAndStillCountsAsACommit(String good, String bad, String cause) throws IOException {
        Files.writeString(directory.resolve(NAME), FORMAT_1.replace(good, bad));

        assertDamaged(cause);
    }

    @Test
    void aFileThatIsCutShortAtAnyByteIsDamaged() throws IOException {
        byte[] whole = FORMAT_1.getBytes(StandardCharsets.UTF_8);
        for (int length = 0; length < whole.length; length++) {
            Files.write(directory.resolve(NAME), Arrays.copyOf(whole, length));
            log.lines().clear();

            assertDamaged(NAME);
        }
    }

    @Test
    void anOversizeFileIsNotReadWhole() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(directory.resolve(NAME).toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }

        assertDamaged("larger than 64 KiB");
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1", "UTF-16"})
    void anotherEncodingIsNamed(String encoding) throws IOException {
        Files.write(directory.resolve(NAME), FORMAT_1.getBytes(encoding));

        assertDamaged("not UTF-8");
    }

    @Test
    void onlyARegularFileIsOpened() throws IOException {
        Files.createDirectory(directory.resolve(NAME));

        assertDamaged("not a regular file");
    }

    @Test
    void aSavedCommitOverrulesASavedRollback() throws IOException {
        Files.writeString(directory.resolve(NAME), FORMAT_1);
        Files.writeString(directory.resolve(NAME.replace(".commit", ".rollback")), FORMAT_1);

        assertThat(new DecisionFiles(directory).load()).containsExactly(DECISION);
        assertThat(log.lines()).singleElement().asString().contains("BSTP2814E", "Do not roll it back");
    }

    private void assertDamaged(String cause) {
        DecisionFiles files = new DecisionFiles(directory);

        assertThat(files.load()).isEmpty();
        assertThat(files.hasCommit(DECISION.branch())).isTrue();
        assertThat(log.lines()).singleElement().asString().contains("BSTP2814E", NAME, cause);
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

        assertThat(DecisionFiles.of(given, "postgresql", system).directory())
                .isEqualTo(expected.resolve("postgresql"));
    }
}
