// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.OpenWaitingGroup;

/** The retrying messages of one server that have one cause. The adapter's WaitingMessages.Group has the same fields. */
public record WaitingGroup(String id, long count, String firstMove, String title, String frame, String codes,
        boolean mixed, String example, String pattern) {

    static WaitingGroup of(OpenWaitingGroup group) {
        return new WaitingGroup(group.id(), group.count(), group.firstMove(), group.title(), group.frame(),
                group.codes(), group.mixed(), ShortText.cut(group.example()), group.pattern());
    }

    /** Returns its title and codes. */
    public String label() {
        return title + (codes.isEmpty() ? "" : " (" + codes + ")");
    }
}
