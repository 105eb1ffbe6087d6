// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import static javax.transaction.xa.XAException.XAER_RMFAIL;
import static javax.transaction.xa.XAException.XA_HEURHAZ;
import static javax.transaction.xa.XAException.XA_HEURMIX;

import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** Calls to a driver's resource that allow for the ways in which drivers differ. */
final class XaCalls {
    interface Call {
        void run() throws XAException;
    }

    private XaCalls() { }

    /** A driver may throw anything once its connection has gone. */
    static void call(Call call) throws XAException {
        try {
            call.run();
        } catch (RuntimeException e) {
            throw unavailable("the driver has failed", e);
        }
    }

    /** Lists the prepared branches. A driver may return them in batches, or the same ones for ever. */
    static Set<BranchId> scan(XAResource resource) throws XAException {
        Set<BranchId> found = new LinkedHashSet<>();
        call(() -> {
            int flags = XAResource.TMSTARTRSCAN;
            while (found.addAll(batch(resource, flags))) {
                flags = XAResource.TMNOFLAGS;
            }
            found.addAll(batch(resource, XAResource.TMENDRSCAN));
        });
        return found;
    }

    private static List<BranchId> batch(XAResource resource, int flags) throws XAException {
        // Oracle lists null for a branch that ends during the scan
        return Stream.ofNullable(resource.recover(flags)).flatMap(Stream::of).filter(Objects::nonNull)
                .map(BranchId::of).toList();
    }

    static void close(XAConnection connection) {
        try {
            connection.close();
        } catch (SQLException | RuntimeException broken) {
            // the failure that matters is that of the call before
        }
    }

    static boolean isHeuristic(XAException failure) {
        return failure.errorCode >= XA_HEURMIX && failure.errorCode <= XA_HEURHAZ;
    }

    /** Only this code makes a server keep its record and ask again on a new connection. */
    static XAException unavailable(String message, Throwable cause) {
        return failure(message, cause, XAER_RMFAIL);
    }

    static XAException failure(String message, Throwable cause, int code) {
        XAException failure = new XAException(message);
        failure.errorCode = code;
        failure.initCause(cause instanceof XAException && cause.getCause() != null ? cause.getCause() : cause);
        return failure;
    }
}
