// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

/** A port would not do for a listener what Spring's container does. The message completes "because". */
final class StaysOnSpringException extends Exception {
    private static final long serialVersionUID = 1L;

    StaysOnSpringException(String reason) {
        super(reason);
    }
}
