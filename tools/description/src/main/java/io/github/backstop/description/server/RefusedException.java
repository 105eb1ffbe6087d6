// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

/** The server, a port or a rule of {@code install} says no. The message is for the user. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
        super(message);
    }
}
