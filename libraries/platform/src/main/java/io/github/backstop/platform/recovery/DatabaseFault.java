// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

/** What a data source can see fail. Of several, the first in this order explains a rollback. */
public enum DatabaseFault {
    /** The database has refused to prepare a branch, or to commit it in one phase. */
    REFUSED,
    /** No connection could be opened, or no branch started. No message can cause that. */
    UNREACHABLE,
    /** A connection broke while it was in use, which a bad message can cause too. */
    CONNECTION_LOST
}
