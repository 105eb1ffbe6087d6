// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.platform.JdbcPool;
import io.github.backstop.platform.PayaraDefinitions;
import io.github.backstop.platform.PoolDatabase;
import io.github.backstop.platform.recovery.NeverRecovered;
import io.github.backstop.platform.recovery.RefusedPrepares;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAException;

/** Payara does not recover a data source that an application defines, so such a one prepares no branch. */
final class DefinedDataSources {
    /** Only a pass is remembered, so that a new pool of the domain helps at once. */
    private static final Set<Account> PASSED = ConcurrentHashMap.newKeySet();

    private DefinedDataSources() { }

    static void warn(Account account) {
        for (JdbcPool pool : unrecovered(account)) {
            NeverRecovered gap = new NeverRecovered(pool);
            LogMessage.NEVER_RECOVERED.log(account.database(), pool.name(), gap.text(), gap.remedy());
        }
    }

    /** Returns the vote against a prepare, if there must be one. */
    static Optional<XAException> refusal(Account account) {
        if (PASSED.contains(account) || RefusedPrepares.areOff(ServerProperties.ofThisServer())) {
            return Optional.empty();
        }
        List<JdbcPool> pools = unrecovered(account);
        if (pools.isEmpty()) {
            PASSED.add(account);
            return Optional.empty();
        }
        return Optional.of(RefusedPrepares.vote(pools.stream().map(NeverRecovered::new).toList()));
    }

    private static List<JdbcPool> unrecovered(Account account) {
        return PayaraDefinitions.unrecovered(PoolDatabase.comparable(account.database()), account.user());
    }
}
