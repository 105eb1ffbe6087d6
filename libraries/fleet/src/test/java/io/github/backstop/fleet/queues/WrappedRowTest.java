// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.port.management.ScannedRow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrappedRowTest {
    private static final String ID = "ID:shop-40123-1767340800000-1:1:1:1:414";

    @ParameterizedTest
    @CsvSource({"Adams, text, true, true, false", "Baker, text, true, false, false", "Adams, text, false, true, false",
        "Baker, text, false, false, true", "Baker, object, false, false, true", "Baker, no body, false, false, false",
        "414, text, true, false, false", "ID:, text, true, false, false", ID + ", text, true, true, false"})
    void aSearchTakesNoPartForTheWhole(String text, String format, boolean whole, boolean matches, boolean unsearched) {
        WrappedRow message = new WrappedRow(new ScannedRow(ID, "", format, "", Map.of("JMSMessageID", ID), whole,
                ScannedRow.foundIn("Adams", true, List.of(text))));

        assertThat(message.summary(new ContentFilter("", "", text, true), false))
                .extracting(ScannedMessage::matches, ScannedMessage::unsearched).containsExactly(matches, unsearched);
    }
}
