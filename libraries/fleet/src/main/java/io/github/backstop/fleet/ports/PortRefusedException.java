// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

/** A port did not do what the operator asked; the message is the port's own. */
public class PortRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public PortRefusedException(String message) {
        super(message);
    }

    public PortRefusedException(Throwable cause) {
        super(cause.getMessage() == null ? cause.toString() : cause.getMessage(), cause);
    }
}
