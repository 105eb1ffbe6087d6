// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureGroup;
import io.github.backstop.console.failures.FailureGroups;
import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.failures.Freshness;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.Location;
import io.github.backstop.console.failures.MessagePage;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.SearchProgress;
import io.github.backstop.console.failures.SearchResult;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.failures.index.Bucket;
import io.github.backstop.console.failures.index.IndexFilter;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.index.MessageIndex;
import io.github.backstop.console.failures.index.TrackedQueue;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.Variant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts and groups come from the buckets, so their cost does not grow with the number of messages. */
public final class IndexedFailedMessages implements FailedMessages {
    private static final Duration SHORT_SEARCH = Duration.ofMillis(300);
    /** A deep or silent queue must not hold up an operator for the sake of the history. */
    private static final Duration BEFORE_AN_ACTION = Duration.ofSeconds(5);

    private static final int MOST_ADVICE = 3;

    private final Indexer indexer;
    private final Selector selector;
    private final Searches searches;
    private final Locator locator;

    public IndexedFailedMessages(Indexer indexer, Selector selector, Searches searches, Locator locator) {
        this.locator = locator;
        this.indexer = indexer;
        this.selector = selector;
        this.searches = searches;
    }

    @Override
    public FailureOverview overview() {
        MessageIndex index = indexer.current();
        Freshness freshness = indexer.freshness();
        Map<Boolean, List<TrackedQueue>> read = indexer.queues().stream()
                .collect(Collectors.partitioningBy(queue -> queue.checkedAt().isPresent()));
        List<Bucket.Totals> totals = index.totals();
        Map<String, FailureOverview.PortCounts> ports = new TreeMap<>();
        List<FailureOverview.QueueCounts> queues = new ArrayList<>();
        for (TrackedQueue tracked : read.get(true)) {
            FailureQueue queue = tracked.queue();
            List<String> users = queue.users().stream().map(PortQueues::port).toList();
            users.forEach(port -> ports.computeIfAbsent(port, name -> counts(name, totals)));
            queues.add(new FailureOverview.QueueCounts(queue.queueManager(), queue.name(), queue.isDeadLetterQueue(),
                    Math.max(0, sum(totals, bucket -> bucket.queueKey().equals(queue.key())) - tracked.departed()),
                    users));
        }
        // A zero would make a port whose backout queue has not been read look healthy.
        read.get(false).forEach(queue -> queue.queue().backoutUsers().forEach(user -> ports.remove(user.port())));
        read.get(true).stream().flatMap(queue -> queue.queue().users().stream())
                .filter(user -> user.backout().isEmpty() && !user.problem().isEmpty())
                .forEach(user -> ports.remove(user.port()));
        return new FailureOverview(ports, queues, freshness);
    }

    @Override
    public long deadLetters(String port) {
        return sum(indexer.current().totals(), bucket -> bucket.deadLetter() && bucket.port().equals(port));
    }

    @Override
    public void include(String port) {
        selector.borrowInBackground(port);
    }

    @Override
    public List<String> warnings(Predicate<String> ports, Predicate<String> explained) {
        return indexer.warnings(ports, explained);
    }

    private FailureOverview.PortCounts counts(String port, List<Bucket.Totals> totals) {
        Predicate<Bucket> own = bucket -> bucket.port().equals(port);
        Predicate<Bucket> unattributed = selector.unattributedOf(port);
        return new FailureOverview.PortCounts(sum(totals, own.and(bucket -> !bucket.deadLetter())),
                sum(totals, own.and(Bucket::deadLetter)), sum(totals, unattributed),
                totals.stream().filter(each -> own.or(unattributed).test(each.bucket())).map(Bucket.Totals::oldest)
                        .min(Comparator.naturalOrder()));
    }

    @Override
    public FailureGroups groups(String port) {
        return groups(MessageQuery.of(port, ""), Cause::groupId);
    }

    @Override
    public FailureGroups variants(String port) {
        return groups(MessageQuery.of(port, ""), Cause::variantId);
    }

    @Override
    public FailureGroups groupsOfFleet(boolean split) {
        return groups(MessageQuery.ALL.inFleet(true), split ? Cause::variantId : Cause::groupId);
    }

    private FailureGroups groups(MessageQuery scope, Function<Cause, String> id) {
        selector.includeFleet(scope);
        MessageIndex index = indexer.current();
        Freshness freshness = indexer.freshness(scope);
        Predicate<Bucket> wanted = selector.filter(scope).buckets();
        return new FailureGroups(index.totals().stream().filter(totals -> wanted.test(totals.bucket()))
                .collect(Collectors.groupingBy(totals -> id.apply(totals.bucket().cause()))).entrySet().stream()
                .map(parts -> group(parts.getKey(), parts.getValue()))
                .sorted(Comparator.comparingLong(FailureGroup::count).reversed().thenComparing(FailureGroup::id))
                .toList(), freshness);
    }

    private static FailureGroup group(String id, List<Bucket.Totals> parts) {
        FailedMessage newest = parts.stream().map(Bucket.Totals::newest).max(Comparator.comparing(FailedMessage::time))
                .orElseThrow();
        int variants = names(parts, bucket -> bucket.cause().variantId()).size();
        Cause cause = variants == 1 ? newest.cause() : newest.cause().with(Variant.NONE);
        if (parts.stream().anyMatch(part -> part.bucket().cause().reasonCode() != newest.cause().reasonCode())) {
            cause = cause.withoutReason();
        }
        cause = cause.advising(names(parts, bucket -> bucket.cause().advice()).stream().limit(MOST_ADVICE)
                .collect(Collectors.joining("; also, ")));
        return new FailureGroup(id, cause, sum(parts, any -> true),
                parts.stream().map(Bucket.Totals::oldest).min(Comparator.naturalOrder()).orElseThrow(), newest.time(),
                newest.detail(), names(parts, Bucket::port), names(parts, Bucket::queue), variants,
                parts.stream().map(Bucket.Totals::firstFailure).min(Comparator.naturalOrder()).orElseThrow(),
                parts.stream().flatMap(part -> part.firstExpiry().stream()).min(Comparator.naturalOrder()));
    }

    private static List<String> names(List<Bucket.Totals> parts, Function<Bucket, String> name) {
        return parts.stream().map(Bucket.Totals::bucket).map(name).filter(text -> !text.isEmpty()).distinct().sorted()
                .toList();
    }

    private static long sum(List<Bucket.Totals> totals, Predicate<Bucket> wanted) {
        return totals.stream().filter(each -> wanted.test(each.bucket())).mapToLong(Bucket.Totals::count).sum();
    }

    @Override
    public MessagePage page(MessageQuery query, String cursor, int size, Requester requester) {
        return page(query, cursor, size, () -> searches.of(query, requester, () -> selector.filter(query),
                known -> !cursor.isEmpty() || known.isRecent())).failed();
    }

    @Override
    public SearchResult search(Fleet fleet, String port, String text, String cursor, int size, Requester requester) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("Give a text to search for.");
        }
        // A pasted text often has a blank at its end. A job's text keeps it, or the job would select more.
        MessageQuery query = MessageQuery.of(port, "").withContent("", "", text.strip()).inFleet(true);
        return page(query, cursor, size, () -> searches.ofAllQueues(fleet, query, requester,
                () -> selector.filter(query), known -> !cursor.isEmpty() || (known.isRecent() && !known.wasShown())));
    }

    private SearchResult page(MessageQuery query, String cursor, int size, Supplier<Search> searching) {
        if (size < 1 || size > MAX_PAGE_SIZE) {
            throw new IllegalArgumentException("The page size must be from 1 to " + MAX_PAGE_SIZE + ".");
        }
        selector.includeFleet(query);
        MessageIndex index = indexer.current();
        Freshness freshness = indexer.freshness(query);
        IndexFilter filter = selector.filter(query);
        if (!query.needsSearch()) {
            return new SearchResult(pageOf(index.page(filter, cursor, size), Optional.empty(), freshness), List.of(),
                    List.of());
        }
        Search search = searching.get();
        search.await(SHORT_SEARCH);
        SearchProgress progress = search.progress();
        if (progress.state() != JobState.RUNNING) {
            // A later pass of the index adds nothing to this result, and asking again would repeat the search.
            freshness = new Freshness(freshness.checkedAt(), false, freshness.warnings());
        }
        filter = selector.filter(query).within(search.matches()); // the search has refreshed the index
        return search.result(pageOf(index.page(filter, cursor, size), Optional.of(progress), freshness));
    }

    private static MessagePage pageOf(MessageIndex.Slice slice, Optional<SearchProgress> progress,
            Freshness freshness) {
        return new MessagePage(slice.messages(), slice.total(), slice.offset(), slice.previous(), slice.next(),
                progress, freshness);
    }

    @Override
    public Stream<FailedMessage> find(List<String> ids) {
        return selector.candidates(new Selection.Ids(ids)).rows().map(IndexedMessage::message);
    }

    @Override
    public void cancelSearch(String searchId, Requester requester) {
        searches.cancel(searchId, requester);
    }

    @Override
    public void forgetCauses() {
        indexer.queues().forEach(TrackedQueue::expire);
        searches.forgetFinished();
        refresh();
    }

    @Override
    public void joinHistories() {
        indexer.refresh(BEFORE_AN_ACTION);
    }

    @Override
    public void joinDeadLetters() {
        indexer.refreshDeadLetters(BEFORE_AN_ACTION);
    }

    @Override
    public Location locate(String port, Set<String> ids) {
        return locator.find(port, ids);
    }

    @Override
    public void refresh() {
        indexer.refresh(Selector.PATIENCE);
    }
}
