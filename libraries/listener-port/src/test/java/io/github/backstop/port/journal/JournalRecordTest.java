// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.CommitFailure;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.FailureSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the journal keeps of a failure whose exception did not leave the bean. */
class JournalRecordTest {

    @Test
    void withoutAReasonItNamesTheThreadWhichChangesNoGroup() {
        for (FailureCause cause : List.of(FailureCause.NONE,
                CommitFailure.PREPARE_REFUSED.cause("late", FailureCause.NONE))) {
            assertThat(field("trace", cause)).contains("1970-01-01T00:00:00Z for the thread p: pool; w: 3");
            assertThat(group(cause)).isEqualTo(Cause.of(cause.chain(), "shop.Bean"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mask card-numbers", "hide port LP"})
    void aFailedCommitKeepsItsPhraseAndItsChainUnderThePrivacyRules(String rule, @TempDir Path directory)
            throws IOException {
        System.setProperty(Privacy.PROPERTY, Files.writeString(directory.resolve("privacy.txt"), rule).toString());
        try {
            FailureCause cause = CommitFailure.PREPARE_REFUSED.cause("late",
                    FailureCause.of(new SQLException("card 4111111111111111 exists", "23505")));

            assertThat(List.of(field("text", cause), field("trace", cause), cause.shownFor("LP").text()))
                    .allSatisfy(text -> assertThat(text).containsOnlyOnce("prepare refused")
                            .doesNotContain("4111111111111111", "for the thread"));
            assertThat(group(cause).title()).isEqualTo("java.sql.SQLException");
            assertThat(group(cause).variant().sqlState()).isEqualTo("23505");
        } finally {
            System.clearProperty(Privacy.PROPERTY);
        }
    }

    private static Cause group(FailureCause cause) {
        return Cause.of(field("exceptionClass", cause), field("frame", cause), field("trace", cause));
    }

    private static String field(String name, FailureCause cause) {
        List<String> fields = JournalRecord.failure("LP", new FailureSource("Q1", Optional.empty()), "shop.Bean",
                new FailedDelivery("ID:1", 1, cause, Instant.EPOCH), "", "p: pool; w: 3").fields();
        return fields.get(fields.indexOf(name) + 1);
    }
}
