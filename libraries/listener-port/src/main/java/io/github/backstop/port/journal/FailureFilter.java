// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.failure.IdSearch;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tells a delivery, from memory, whether the journal may have a failure of its message. A resent message carries no
 * sign of its past. This is a Bloom filter, so "no" is certain, and the journal checks each "yes". Thread safe.
 *
 * <p>It holds put times as well as ids: a dead letter gets a new id, and some senders give all messages the same.
 */
public final class FailureFilter {

    static final String PUT_TIME = "putTime";
    /** One megabyte. With 250,000 failed messages, about one answer in 250 is a needless "yes". */
    private static final int WORDS = 1 << 17;
    private static final int INDEX_BITS = 23;
    private static final int BITS_PER_KEY = 3;
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    private final AtomicLongArray words;

    FailureFilter(AtomicLongArray words) {
        this.words = words;
    }

    /** Returns the memory of an empty filter, which class loaders can share. */
    static AtomicLongArray newWords() {
        return new AtomicLongArray(WORDS);
    }

    /** @param putTimeHash as {@link Fingerprint#hashOf} gives it; empty if the provider has no put time */
    public void add(String messageId, String putTimeHash) {
        if (!putTimeHash.isEmpty()) {
            add(HexFormat.fromHexDigits(putTimeHash));
        }
        // IBM's client moves a publication with a new put time.
        if (putTimeHash.isEmpty() || IdSearch.isGenerated(messageId)) {
            add(messageId.hashCode());
        }
    }

    /** @param putTime null if the message has none */
    boolean mayHave(String messageId, String putTime) {
        return has(messageId.hashCode()) || (putTime != null && has(Fingerprint.checksum(putTime)));
    }

    boolean mayHave(String messageId, Fingerprint fingerprint) {
        String putTimeHash = fingerprint.hashOf(PUT_TIME);
        return has(messageId.hashCode()) || (!putTimeHash.isEmpty() && has(HexFormat.fromHexDigits(putTimeHash)));
    }

    private void add(int key) {
        for (int i = 0; i < BITS_PER_KEY; i++) {
            int bit = bit(key, i);
            words.accumulateAndGet(bit / Long.SIZE, 1L << (bit % Long.SIZE), (word, mask) -> word | mask);
        }
    }

    private boolean has(int key) {
        for (int i = 0; i < BITS_PER_KEY; i++) {
            int bit = bit(key, i);
            if ((words.get(bit / Long.SIZE) & (1L << (bit % Long.SIZE))) == 0) {
                return false;
            }
        }
        return true;
    }

    private static int bit(int key, int number) {
        long mixed = ((long) key * BITS_PER_KEY + number) * SPREAD;
        return (int) (((mixed ^ (mixed >>> Integer.SIZE)) * SPREAD) >>> (Long.SIZE - INDEX_BITS));
    }

    /** Returns the share of its bits that are set. The needless answers grow with the cube of that. */
    public double fill() {
        long set = 0;
        for (int i = 0; i < WORDS; i++) {
            set += Long.bitCount(words.get(i));
        }
        return (double) set / WORDS / Long.SIZE;
    }

    public void clear() {
        for (int i = 0; i < WORDS; i++) {
            words.set(i, 0);
        }
    }
}
