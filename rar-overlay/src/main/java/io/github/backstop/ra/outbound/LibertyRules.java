// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.transaction.Transaction;
import java.util.Optional;

/**
 * Liberty takes a shareable connection back by itself when its transaction ends, or without one, its method. The
 * session's next call takes another. An unshareable one returns when its lease closes.
 */
final class LibertyRules implements PoolRules {

    /** Liberty would not know how to recover such a resource. */
    @Override
    public Optional<Transaction> forOwnResource(ThreadTransaction transaction) {
        return Optional.empty();
    }
}
