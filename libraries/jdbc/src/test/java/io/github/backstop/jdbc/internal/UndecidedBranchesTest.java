// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.jdbc.CompletingXADataSource;
import io.github.backstop.jdbc.ScriptedDriver;
import io.github.backstop.testing.database.Branch;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UndecidedBranchesTest {
    @ParameterizedTest
    @EnumSource(Outcome.class)
    void aPreparedBranchIsOverdueAfterAMinuteUntilTheServerDecides(Outcome outcome, @TempDir Path state)
            throws Exception {
        CompletingXADataSource source = new CompletingXADataSource();
        source.setUniqueName("undecided");
        source.setDatabaseName("undecided");
        source.setXaDataSourceClass(ScriptedDriver.class.getName());
        source.setStateDirectory(state.toString());
        long before = System.nanoTime();
        Branch branch = new Branch(new BranchId(1, "AQ==", ""), source.getXAConnection().getXAResource()).prepared();

        assertThat(overdue(before, 59)).isEmpty();
        assertThat(overdue(System.nanoTime(), 60)).containsExactly("UNKNOWN");
        assertThat(Branch.codeOf(outcome == Outcome.COMMIT ? branch::commit : branch::rollback)).isZero();
        assertThat(overdue(System.nanoTime(), 60)).isEmpty();
    }

    private static Stream<String> overdue(long from, int seconds) {
        return UndecidedBranches.overdueAt(from + TimeUnit.SECONDS.toNanos(seconds))
                .filter(branch -> branch.database().equals("undecided")).map(DatabaseBranch::outcome);
    }
}
