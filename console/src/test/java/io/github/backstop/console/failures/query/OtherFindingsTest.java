// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.failures.SearchHit;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A server copies the rows that another one's search has stored, perhaps before an upgrade. */
class OtherFindingsTest {
    private static final StoredSearches.Match STORED = new StoredSearches.Match("hit",
            "IN_TRASH|QM1|ORDERS.TRASH|LP.ORDERS|It will be purged.|2027-01-08T06:00:00Z||j1|shop.NoStock|ID:01|x"
                    .replace('|', '\u001f'));

    @Test
    void theRowsOfEachReleaseAreRead() {
        OtherFindings findings = new OtherFindings();

        findings.add(STORED);
        findings.add(new StoredSearches.Match("unread", "Cannot search STOCK."));
        findings.add(new StoredSearches.Match("BOQ QM1_2027 ", "ID:02"));

        SearchHit hit = new SearchHit("ID:01\u001fx", SearchHit.Whereabouts.IN_TRASH, "QM1", "ORDERS.TRASH",
                "LP.ORDERS", "It will be purged.", Optional.of(Instant.parse("2027-01-08T06:00:00Z")), Optional.empty(),
                "shop.NoStock", "j1");
        assertThat(findings.hits()).containsExactly(hit);
        assertThat(findings.unread()).containsExactly("Cannot search STOCK.");

        SearchHit sent = hit.sent(Optional.of(Instant.parse("2027-01-05T06:00:00Z")), "CART-1");
        StoredSearches.Match current = new StoredSearches.Match("hit2",
                "2027-01-05T06:00:00Z\u001fCART-1\u001f" + STORED.name());
        assertThat(OtherFindings.row(sent)).isEqualTo(current);
        findings.add(current);
        assertThat(findings.hits()).containsExactly(sent);
    }
}
