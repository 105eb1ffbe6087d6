// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A query in the index's terms.
 *
 * @param numbers the only rows that may match; empty for any
 */
public record IndexFilter(Predicate<Bucket> buckets, Optional<Instant> from, Optional<Instant> to,
        Optional<BitSet> numbers) {

    public IndexFilter within(BitSet allowed) {
        BitSet both = (BitSet) allowed.clone();
        numbers.ifPresent(both::and);
        return new IndexFilter(buckets, from, to, Optional.of(both));
    }
}
