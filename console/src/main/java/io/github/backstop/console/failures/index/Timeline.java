// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.failures.FailedMessage;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.h2.mvstore.MVMap;

/**
 * Row numbers by bucket and time. A key is the bucket's prefix and a position, which is the time and the row's number.
 * The B-tree knows each key's rank, so a range is counted without reading it. Not thread safe.
 */
final class Timeline {
    private static final HexFormat HEX = HexFormat.of();
    private static final int PREFIX_DIGITS = 8;
    private static final int TIME_DIGITS = 16;
    private static final String END = "~";
    /** Reading a row costs as much as walking over about this many keys. */
    private static final int KEYS_PER_ROW = 20;
    private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);

    /** The positions from {@code from} up to but excluding {@code to}. */
    record Range(String from, String to) {
        static final Range ALL = new Range("", END);

        static Range of(IndexFilter filter) {
            return new Range(filter.from().map(Timeline::digits).orElse(""),
                    filter.to().map(Timeline::digits).orElse(END));
        }

        boolean contains(String position) {
            return from.compareTo(position) <= 0 && position.compareTo(to) < 0;
        }

        Range before(String position) {
            return position.compareTo(to) < 0 ? new Range(from, position) : this;
        }

        Range after(String position) {
            return position.compareTo(from) >= 0 ? new Range(position + END, to) : this;
        }
    }

    private final MVMap<String, Boolean> keys;
    private final Map<Bucket, String> prefixes = new HashMap<>();
    private final Function<FailedMessage, Optional<Instant>> timeOf;
    private final IntFunction<Optional<IndexedMessage>> rows;
    private int nextPrefix;

    /** @param timeOf is empty for a message that is to be left out */
    Timeline(MVMap<String, Boolean> keys, Function<FailedMessage, Optional<Instant>> timeOf,
            IntFunction<Optional<IndexedMessage>> rows) {
        this.keys = keys;
        this.rows = rows;
        this.timeOf = timeOf;
    }

    void add(IndexedMessage row) {
        position(row).ifPresent(position -> keys.put(
                prefixes.computeIfAbsent(Bucket.of(row), any -> HEX.toHexDigits(nextPrefix++)) + position, true));
    }

    void remove(IndexedMessage row) {
        position(row).ifPresent(position -> remove(Bucket.of(row), position));
    }

    private void remove(Bucket bucket, String position) {
        keys.remove(prefixes.get(bucket) + position);
        if (count(bucket, Range.ALL) == 0) {
            prefixes.remove(bucket);
        }
    }

    Set<Bucket> buckets() {
        return prefixes.keySet();
    }

    long count(Bucket bucket, Range range) {
        return Math.max(0, rank(prefixes.get(bucket) + range.to()) - rank(prefixes.get(bucket) + range.from()));
    }

    long count(IndexFilter filter, Range range) {
        return filter.numbers().isPresent() ? numbers(filter, range).cardinality()
                : buckets().stream().filter(filter.buckets()).mapToLong(bucket -> count(bucket, range)).sum();
    }

    Optional<Integer> first(Bucket bucket) {
        return Optional.ofNullable(prefixes.get(bucket))
                .map(prefix -> number(keys.ceilingKey(prefix).substring(PREFIX_DIGITS)));
    }

    int last(Bucket bucket) {
        return number(keys.floorKey(prefixes.get(bucket) + END).substring(PREFIX_DIGITS));
    }

    BitSet numbers(IndexFilter filter, Range range) {
        BitSet found = new BitSet();
        visit(filter, range, false, position -> {
            found.set(number(position));
            return true;
        });
        return found;
    }

    /** Returns the first or last matching positions of a range, in ascending order. */
    List<String> positions(IndexFilter filter, Range range, boolean last, int limit) {
        TreeSet<String> best = new TreeSet<>();
        visit(filter, range, last, position -> {
            best.add(position);
            return best.size() <= limit || !position.equals(last ? best.pollFirst() : best.pollLast());
        });
        return List.copyOf(best);
    }

    private interface Visitor {
        /** Returns false if the positions after this one in its bucket may be left out. */
        boolean take(String position);
    }

    /** A running search is asked for its few hits again and again, so they must not cost a walk over all keys. */
    private void visit(IndexFilter filter, Range range, boolean reverse, Visitor visitor) {
        Optional<BitSet> few = filter.numbers().filter(wanted -> wanted.cardinality() <= keys.size() / KEYS_PER_ROW);
        if (few.isPresent()) {
            few.get().stream().mapToObj(rows).flatMap(Optional::stream)
                    .filter(row -> filter.buckets().test(Bucket.of(row))).map(this::position).flatMap(Optional::stream)
                    .filter(range::contains).forEach(visitor::take);
        } else {
            walk(filter, range, reverse, visitor);
        }
    }

    private void walk(IndexFilter filter, Range range, boolean reverse, Visitor visitor) {
        for (Bucket bucket : buckets().stream().filter(filter.buckets()).toList()) {
            String prefix = prefixes.get(bucket);
            Iterator<String> cursor = reverse ? keys.keyIteratorReverse(keys.lowerKey(prefix + range.to()))
                    : keys.keyIterator(prefix + range.from());
            for (long left = count(bucket, range); left > 0; left--) {
                String position = cursor.next().substring(PREFIX_DIGITS);
                if (filter.numbers().map(some -> some.get(number(position))).orElse(true) && !visitor.take(position)) {
                    break;
                }
            }
        }
    }

    private long rank(String key) {
        long index = keys.getKeyIndex(key);
        return index < 0 ? -index - 1 : index;
    }

    static int number(String position) {
        return HexFormat.fromHexDigits(position, TIME_DIGITS, position.length());
    }

    private Optional<String> position(IndexedMessage row) {
        return timeOf.apply(row.message()).map(time -> digits(time) + HEX.toHexDigits(row.number()));
    }

    private static String digits(Instant time) {
        return time.isAfter(LATEST) ? END : HEX.toHexDigits(time.isBefore(Instant.EPOCH) ? 0 : time.toEpochMilli());
    }
}
