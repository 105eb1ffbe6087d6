// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.failures.SearchHit;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** In a rolling upgrade, a server copies the rows that another release's search has stored. */
class OtherFindingsTest {
    private static final StoredSearches.Match STORED = new StoredSearches.Match("hit",
            "IN_TRASH|QM1|ORDERS.TRASH|LP.ORDERS|It will be purged.|2027-01-08T06:00:00Z||j1|shop.NoStock|ID:01|x"
                    .replace('|', '\u001f'));

    @Test
    void theStoredRowsAreReadAndWrittenAsEver() {
        OtherFindings findings = new OtherFindings();

        findings.add(STORED);
        findings.add(new StoredSearches.Match("unread", "Cannot search STOCK."));
        findings.add(new StoredSearches.Match("BOQ QM1_2027 ", "ID:02"));

        SearchHit hit = new SearchHit("ID:01\u001fx", SearchHit.Whereabouts.IN_TRASH, "QM1", "ORDERS.TRASH",
                "LP.ORDERS", "It will be purged.", Optional.of(Instant.parse("2027-01-08T06:00:00Z")), Optional.empty(),
                "shop.NoStock", "j1");
        assertThat(findings.hits()).containsExactly(hit);
        assertThat(findings.unread()).containsExactly("Cannot search STOCK.");
        assertThat(OtherFindings.row(hit)).isEqualTo(STORED);
    }
}
