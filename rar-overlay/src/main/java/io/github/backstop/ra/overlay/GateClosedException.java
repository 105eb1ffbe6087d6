// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import jakarta.resource.ResourceException;

/** The port, not the server, has refused a delivery. */
public final class GateClosedException extends ResourceException {

    private static final long serialVersionUID = 1L;

    GateClosedException(String reason) {
        super(reason);
    }
}
