// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.OpenHistoryEntry;
import java.time.Instant;

/** An entry of the history that a port keeps in memory, and so has even while the journal is down. */
public record PortEvent(Instant at, String code, String text, String messageId, String detail) {

    static PortEvent of(OpenHistoryEntry entry) {
        return new PortEvent(Instant.parse(entry.getAt()), entry.getId(), ShortText.cut(entry.getText()),
                entry.getMessageId(), ShortText.cut(entry.getDetail()));
    }
}
