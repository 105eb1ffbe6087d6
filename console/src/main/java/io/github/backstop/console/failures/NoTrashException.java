// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

/** A delete or edit was refused because its messages cannot be kept. It would pass as a permanent one. */
public final class NoTrashException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** @param reason sentences that say why, and how to cure it */
    public NoTrashException(String reason) {
        super(reason + " To do without the trash, repeat the request with --permanently (permanently=true).");
    }
}
