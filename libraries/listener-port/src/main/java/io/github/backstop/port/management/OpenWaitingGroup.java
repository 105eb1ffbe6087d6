// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import io.github.backstop.port.WaitingMessages;
import javax.management.ConstructorParameters;

/** A {@link WaitingMessages.Group} as an open type. The time is in ISO 8601. */
public record OpenWaitingGroup(String id, long count, String firstMove, String title, String frame, String codes,
        boolean mixed, String example, String pattern) {

    /** An adapter up to 0.12.0 reports no pattern. */
    @ConstructorParameters({"id", "count", "firstMove", "title", "frame", "codes", "mixed", "example"})
    public OpenWaitingGroup(String id, long count, String firstMove, String title, String frame, String codes,
            boolean mixed, String example) {
        this(id, count, firstMove, title, frame, codes, mixed, example, "");
    }

    static OpenWaitingGroup of(WaitingMessages.Group group) {
        return new OpenWaitingGroup(group.id(), group.count(), group.firstMove().toString(), group.title(),
                group.frame(), group.codes(), group.mixed(), group.example(), group.pattern());
    }
}
