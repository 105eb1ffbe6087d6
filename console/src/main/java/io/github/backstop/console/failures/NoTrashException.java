// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.console.text.Wording;

/** A delete or edit was refused because its messages cannot be kept. It would pass as a permanent one. */
public final class NoTrashException extends RefusedRequestException {
    private static final long serialVersionUID = 1L;
    /** A page asks the operator instead. */
    private static final Wording WITHOUT_TRASH = new Wording(
            "To do without the trash, repeat the request with permanently=true.",
            "To do without the trash, repeat the command with --permanently.", "");

    /** @param reason sentences that say why, and how to cure it */
    public NoTrashException(String reason) {
        super("%s %s", reason, WITHOUT_TRASH);
    }
}
