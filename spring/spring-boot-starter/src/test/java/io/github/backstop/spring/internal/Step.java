// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

/** What a message can tell its listener to do. A scope applies to the steps up to its {@link #END}. */
enum Step {
    // scopes: database transactions, a JMS transaction, callbacks, the error handler and a catch block
    REQUIRED, REQUIRES_NEW, NOT_SUPPORTED, NESTED, JMS_TRANSACTION, BEFORE_COMMIT, AFTER_COMMIT, AFTER_ROLLBACK,
    /** A callback whose order puts it before the session's commit. */
    FIRST_AFTER_COMMIT,
    HANDLER, CATCH,
    END,
    ROW,
    FAIL,
    /** Later replies, also the returned one, go to a full queue. */
    FULL,
    /** Commits the session, or acknowledges the message. */
    SETTLE,
    /** Rolls the session back, or recovers it if it says that it is not transacted. */
    UNDO,
    // ways of replying
    TEMPLATE, TRANSACTED_TEMPLATE, PRODUCER, ANONYMOUS, WITH_SETTER, KEPT_PRODUCER, KEPT_SESSION;

    boolean isScope() {
        return compareTo(END) < 0;
    }

    boolean sends() {
        return compareTo(TEMPLATE) >= 0;
    }

    boolean sendsOnSession() {
        return compareTo(PRODUCER) >= 0;
    }
}
