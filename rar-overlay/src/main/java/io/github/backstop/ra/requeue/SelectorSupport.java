// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

/** What a port has seen of its queue manager's selectors on the message id and the backout count. */
public enum SelectorSupport {
    UNTRIED,
    /** They found a message that was never backed out, which does not show whether they see a count that has risen. */
    WORKS_FOR_NEW,
    WORKS,
    FAULTY
}
