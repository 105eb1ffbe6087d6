// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.openmbean.CompositeData;

/** The retrying messages of one server that have one cause. The adapter's WaitingMessages.Group has the same fields. */
public record WaitingGroup(String id, long count, String firstMove, String title, String frame, String codes,
        boolean mixed, String example, String pattern) {

    static WaitingGroup of(CompositeData data) {
        return new WaitingGroup((String) data.get("id"), (Long) data.get("count"), (String) data.get("firstMove"),
                (String) data.get("title"), (String) data.get("frame"), (String) data.get("codes"),
                (Boolean) data.get("mixed"), ShortText.cut((String) data.get("example")),
                data.containsKey("pattern") ? (String) data.get("pattern") : ""); // from 0.13.0
    }

    /**
     * An adapter up to 0.5.0 groups by class alone.
     *
     * @param moves the earliest of each class, in milliseconds; empty up to 0.4.0
     */
    static List<WaitingGroup> byClass(WaitingCounts counts, Map<String, Long> moves) {
        return counts.mostFirst().stream().map(cause -> new WaitingGroup(cause.getKey(), cause.getValue(),
                Optional.ofNullable(moves.get(WaitingCounts.classOf(cause.getKey())))
                        .map(millis -> Instant.ofEpochMilli(millis).toString()).orElse(""),
                cause.getKey().equals("none") ? "No exception" : cause.getKey(), "", "", false, "", "")).toList();
    }

    /** Returns its title and codes. */
    public String label() {
        return title + (codes.isEmpty() ? "" : " (" + codes + ")");
    }
}
