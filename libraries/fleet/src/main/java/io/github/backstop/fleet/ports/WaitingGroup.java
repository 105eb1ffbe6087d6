// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import javax.management.openmbean.CompositeData;

/** The retrying messages of one server that have one cause. The adapter's WaitingMessages.Group has the same fields. */
public record WaitingGroup(String id, long count, String firstMove, String title, String frame, String codes,
        boolean mixed, String example, String pattern) {

    static WaitingGroup of(CompositeData data) {
        return new WaitingGroup((String) data.get("id"), (Long) data.get("count"), (String) data.get("firstMove"),
                (String) data.get("title"), (String) data.get("frame"), (String) data.get("codes"),
                (Boolean) data.get("mixed"), ShortText.cut((String) data.get("example")),
                (String) data.get("pattern"));
    }

    /** Returns its title and codes. */
    public String label() {
        return title + (codes.isEmpty() ? "" : " (" + codes + ")");
    }
}
