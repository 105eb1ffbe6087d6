// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.util.List;

/** The branch completer in JMX: {@code io.github.backstop:type=Transactions,id=*}, one for each deployed adapter. */
public interface TransactionsMXBean {
    /** Returns the branches that wait for their queue manager, oldest first. Adapters may list the same branch. */
    List<PendingBranch> getPendingBranches();

    /** Returns how many branches were completed on a new connection since the adapter was loaded. */
    long getCompletedBranchCount();

    /** Returns the directory in which new decisions are saved. */
    String getDirectory();
}
