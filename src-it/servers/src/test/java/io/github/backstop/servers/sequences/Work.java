// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

/** A row, or else a reply through a session that lives in the named place. */
public enum Work {
    ROW,
    /** Opened and closed for this reply. */
    FRESH,
    /** Opened for this reply, and never closed. */
    UNCLOSED,
    /** As FRESH, after a stateful bean was removed with an open session. */
    AFTER_REMOVAL,
    /** Open for the whole delivery. */
    METHOD_SESSION, METHOD_CONTEXT,
    /** A fresh session of a connection in the message-driven bean's field. */
    FIELD_CONNECTION,
    /** In the message-driven bean's field. */
    FIELD,
    /** In the nested bean's field. Other deliveries get that bean before this one's transaction has ended. */
    EJB_FIELD,
    /** Shared by all deliveries, under a lock. */
    STATIC_SESSION,
    /** Shared by all deliveries, without a lock. */
    STATIC_CONTEXT,
    INJECTED,
    /** As FIELD, after that session's kept consumer has received a token. */
    READER,
    /** As EJB_FIELD, after that session's kept consumer has received a token. */
    EJB_READER,
    /** As FRESH, after that session has browsed. */
    BROWSER,
    /** As STATIC_SESSION, after closing the session that any delivery may have opened. */
    RECONNECTED,
    /** Closed when its transaction has completed. Without one, as FRESH. */
    SCOPED,
    SINGLETON,
    /** Of Spring's template, which is transacted in a transaction. */
    TEMPLATE,
    /** In Spring's caching factory. */
    CACHED,
    /** As FRESH, after closing every session that the application can still reach. */
    AFTER_CLOSING_ALL,
    /** Opened for this reply, and closed at the end of the delivery. */
    HELD
}
