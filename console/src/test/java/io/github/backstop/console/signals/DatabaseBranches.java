// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MXBean;
import javax.management.ObjectName;

/** What a data source shows in JMX, with one pending branch and one decision that nobody claims. */
@MXBean
public interface DatabaseBranches {

    record Branch(String xid, String outcome, String database, String user, long ageSeconds, String lastFailure) { }

    List<Branch> getPendingBranches();

    List<Branch> getUnclaimedDecisions();

    long getCompletedBranchCount();

    long getWatchedBranchCount();

    record Aged(long seconds) implements DatabaseBranches {

        void registerIn(MBeanServer server) throws JMException {
            server.registerMBean(this, new ObjectName("io.github.backstop:type=DatabaseTransactions,id=a"));
        }

        @Override
        public List<Branch> getPendingBranches() {
            return List.of(new Branch("1:0b:02", "COMMIT", "shop", "user", seconds, "connection refused"));
        }

        @Override
        public List<Branch> getUnclaimedDecisions() {
            return List.of(new Branch("1:0c:02", "ROLLBACK", "renamed", "user", 1, "restore its data source"));
        }

        @Override
        public long getCompletedBranchCount() {
            return 7;
        }

        @Override
        public long getWatchedBranchCount() {
            return 3;
        }
    }
}
