// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.NoSuchElementException;

/** This server has no listener port of that name. The message is the name. */
public final class NoSuchPortException extends NoSuchElementException {

    private static final long serialVersionUID = 1L;

    public NoSuchPortException(String port) {
        super(port);
    }
}
