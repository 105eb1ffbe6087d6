// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import io.github.backstop.platform.PayaraResync.Progress;
import javax.transaction.xa.Xid;

/** What a transaction manager that recovers only once per start knows. */
public interface ServerRecovery {
    Progress progress();

    /** Returns whether the branch has this server's node id, and belongs to no running transaction. */
    boolean hasForgotten(Xid branch) throws ReflectiveOperationException;
}
