// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Checks that the port ORDERED books its inputs in the order of their numbers. A queue manager hides the messages of a
 * transaction whose connection has broken until that has ended, so such a fault may let those few be overtaken.
 */
final class ChaosOrder {
    private record Booked(long row, int number) { }

    private final ChaosDatabase database;
    /** By the first row that was written after the fault began. */
    private final NavigableMap<Long, ChaosFault> faults = new TreeMap<>();

    ChaosOrder(ChaosDatabase database) {
        this.database = database;
    }

    void begins(ChaosFault fault) throws SQLException {
        faults.put(Long.valueOf(database.query("select coalesce(max(id), 0) + 1 from booking").get(0)), fault);
    }

    /** Returns the totals. */
    String check() throws SQLException {
        String ordered = " from booking where " + database.column + " like 'ORDERED-%' order by id";
        List<String> ids = database.query("select id" + ordered);
        List<String> inputs = database.query("select " + database.column + ordered);
        List<Booked> rows = IntStream.range(0, ids.size()).mapToObj(i ->
                new Booked(Long.parseLong(ids.get(i)), Integer.parseInt(inputs.get(i).split("-", -1)[1]))).toList();
        assertThat(rows).isNotEmpty();
        Map<Long, Integer> overtaken = new HashMap<>();
        for (Booked late : rows) {
            Booked first = rows.stream().filter(row -> row.number() >= late.number()).findFirst().orElseThrow();
            if (!first.equals(late)) {
                Map.Entry<Long, ChaosFault> fault = faults.floorEntry(first.row());
                assertThat(fault).as("%s overtakes %s before any fault", first, late).isNotNull();
                assertThat(overtaken.merge(fault.getKey(), 1, Integer::sum))
                        .as("%s overtakes %s in %s", first, late, fault.getValue())
                        .isLessThanOrEqualTo(fault.getValue().abandonsTransactions() ? ChaosServer.BATCH : 0);
            }
        }
        return rows.size() + " on ORDERED, overtaken in " + overtaken.keySet().stream().map(faults::get).toList();
    }
}
