// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.util.List;

/** The data sources in JMX: {@code io.github.backstop:type=DatabaseTransactions,id=*}, one for each loaded jar. */
public interface DatabaseTransactionsMXBean {
    /** Returns the branches that wait for their database, oldest first. */
    List<DatabaseBranch> getPendingBranches();

    /** Returns the saved decisions that are unreadable, or that no data source has resumed. */
    List<DatabaseBranch> getUnclaimedDecisions();

    /** Returns how many decisions are kept only in case their branch appears. */
    long getWatchedBranchCount();

    /** Returns how many branches were completed on a new connection since the jar was loaded. */
    long getCompletedBranchCount();

    /** Starts to try the scan that recovery will need, at most once a minute. An empty user stands for the latest. */
    void startScan(String database, String user);

    /** As {@link #startScan}, and waits up to ten seconds. Returns null if no such login has been attempted. */
    ScanResult awaitScan(String database, String user);
}
