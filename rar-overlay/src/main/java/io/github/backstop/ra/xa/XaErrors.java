// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.mq.MqFailure;
import javax.transaction.xa.XAException;

/** Interprets the error codes of XA. */
final class XaErrors {
    private XaErrors() { }

    static XAException unavailable(Exception cause) {
        XAException failure = new XAException(describe(cause));
        failure.errorCode = XAException.XAER_RMFAIL;
        failure.initCause(cause);
        return failure;
    }

    /** The client can throw unchecked exceptions when another thread closes its connection. */
    static XAException checked(Exception thrown) {
        return thrown instanceof XAException xa ? xa : unavailable(thrown);
    }

    static boolean isRolledBack(XAException e) {
        return e.errorCode >= XAException.XA_RBBASE && e.errorCode <= XAException.XA_RBEND;
    }

    static boolean isHeuristic(XAException e) {
        return e.errorCode >= XAException.XA_HEURMIX && e.errorCode <= XAException.XA_HEURHAZ;
    }

    /** Returns whether the connection may be broken: IBM's client reports that as XAER_RMERR too. */
    static boolean isUnanswered(XAException e) {
        return e.errorCode == XAException.XAER_RMERR || e.errorCode == XAException.XAER_RMFAIL;
    }

    /** Returns whether the queue manager has said that the branch is over. */
    static boolean isFinal(XAException e) {
        return isRolledBack(e) || isHeuristic(e) || e.errorCode == XAException.XAER_NOTA;
    }

    static String describe(Exception e) {
        String text = MqFailure.of(e).text();
        return e instanceof XAException xa ? "XA error " + xa.errorCode + " (" + text + ")" : text;
    }
}
