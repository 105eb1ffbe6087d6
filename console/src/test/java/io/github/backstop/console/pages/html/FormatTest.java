// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.FailureCause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatTest {

    @ParameterizedTest
    @CsvSource({"java.sql.SQLException: no shop.Db, SQLException: no shop.Db",
        "MQRC_Q_FULL (2053) after java.sql.SQLException, MQRC_Q_FULL (2053) after SQLException",
        "com.shop.Db.save(Db.java:16), Db.save(Db.java:16)", "Cause not known, Cause not known"})
    void unqualifiedRemovesOnlyTheFirstPackage(String text, String expected) {
        assertThat(Format.unqualified(text)).isEqualTo(expected);
    }

    @Test
    void idsOfOneArtemisClientAreShownWithThePartThatDiffers() {
        assertThat(Format.shortId("ID:a1e01a2c-08e8-11f2-b783-c31d04d3565f"))
                .isNotEqualTo(Format.shortId("ID:a1de9388-08e8-11f2-b783-c31d04d3565f"));
    }

    @Test
    void theTimesOfASentenceAreMarkedButNotThoseThatAnExceptionQuotes() {
        assertThat(SentencePart.of("by 2026-01-02T03:04:05Z or at 2026-01-02 03:04 UTC; cause: at 2026-01-02T03:04Z"))
                .containsExactly(new SentencePart("by ", "2026-01-02T03:04:05Z"),
                        new SentencePart(" or at ", "2026-01-02T03:04Z"),
                        new SentencePart("; cause: at 2026-01-02T03:04Z", ""));
    }

    @Test
    void aMoveByHandWithoutAnExceptionIsTitledInWords() {
        String none = FailureCause.NONE.text();
        String title = new Cause(none, "", 65_536, "MQFB_APPL_65536", "").title();

        assertThat(title).isEqualTo("no exception left the bean (rolled back, usually by setRollbackOnly())");
        assertThat(Format.besideClass(title, none)).isEmpty();
    }
}
