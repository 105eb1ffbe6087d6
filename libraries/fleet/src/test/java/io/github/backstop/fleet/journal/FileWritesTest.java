// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a job's audit costs the embedded database. */
class FileWritesTest {
    private static final String WRITES =
            "select setting_value from information_schema.settings where setting_name = 'info.FILE_WRITE'";
    private static final OperatorAction MOVE = new OperatorAction("olga", "LP", "job", "moved",
            IntStream.range(0, 320).mapToObj(number -> "ID:" + number).toList());

    @Test
    void manyEntriesInATransactionAreWrittenTogetherAndTheirIdsGoOnAfterARestart(@TempDir Path directory) {
        for (int start = 1; start <= 2; start++) {
            try (Journal journal = Journal.inDirectory(directory, MBeanServerFactory.newMBeanServer())) {
                SharedDatabase database = journal.database();
                long before = number(database, WRITES);
                database.transaction(connection -> database.announce(connection, List.of(MOVE)));

                assertThat(number(database, WRITES) - before).isLessThan(10);
                assertThat(number(database, "select count(distinct id) from backstop_entry where job = 'job'"))
                        .isEqualTo(320L * start);
            }
        }
    }

    private static long number(SharedDatabase database, String query) {
        return database.transaction(connection -> Sql.query(connection, query, row -> row.getLong(1)).get(0));
    }
}
