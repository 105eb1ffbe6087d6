// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

/**
 * Who calls a service.
 *
 * @param name     for the audit, such as {@code alice at 10.0.0.7}
 * @param anyQueue whether the caller may name a target, and so be told of other ports' queues
 */
public record Requester(String name, boolean operator, boolean anyQueue) {

    /** Has the role on all ports. */
    public Requester(String name, boolean operator) {
        this(name, operator, operator);
    }
    /** Throws SecurityException for a viewer. */
    public void requireOperator(String action) {
        if (!operator) {
            throw new SecurityException("Only operators may " + action + ".");
        }
    }
}
