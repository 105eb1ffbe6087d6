// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.fleet.text.ShortText;
import java.time.Instant;
import javax.management.openmbean.CompositeData;

/** An entry of the history that a port keeps in memory, and so has even while the journal is down. */
public record PortEvent(Instant at, String code, String text, String messageId, String detail) {

    static PortEvent of(CompositeData data) {
        return new PortEvent(Instant.parse((String) data.get("at")), (String) data.get("id"),
                ShortText.cut((String) data.get("text")), (String) data.get("messageId"),
                ShortText.cut((String) data.get("detail")));
    }
}
