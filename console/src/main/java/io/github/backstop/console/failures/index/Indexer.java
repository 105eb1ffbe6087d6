// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.common.FullHeap;
import io.github.backstop.console.failures.Freshness;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.QueueReadings;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.SessionGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reconciles the index with the queues on one thread: often while somebody is looking, and rarely otherwise. No queue
 * stays open between passes, because an open handle would make CLEAR QLOCAL fail.
 */
public final class Indexer implements AutoCloseable {
    private static final Duration MAX_AGE = Duration.ofSeconds(2);
    /** Requests wait for a pass only while it is younger than this. */
    private static final Duration SHORT_PASS = Duration.ofSeconds(2);
    private static final Duration UNATTENDED_INTERVAL = Duration.ofMinutes(5);

    private final PortDirectory ports;
    private final Path directory;
    private final QueueDiscovery discovery;
    private final Looks looks = new Looks();
    private final ScheduledExecutorService thread;
    private final Future<?> timer;
    private final Map<String, TrackedQueue> queues = new ConcurrentSkipListMap<>();
    private volatile IndexContext context;
    private volatile Optional<Instant> lastPass = Optional.empty();
    private volatile String problem = "";
    // guarded by this
    private CompletableFuture<Void> pass = CompletableFuture.completedFuture(null);
    private long busySince;
    private boolean expired;
    private boolean urgentPassQueued;

    public Indexer(PortDirectory ports, Journal journal, Path directory, InstantSource clock, ThreadFactory threads) {
        this.ports = ports;
        this.directory = directory;
        discovery = new QueueDiscovery(ports);
        context = new IndexContext(new MessageIndex(IndexFile.in(directory)), journal, clock);
        thread = Executors.newSingleThreadScheduledExecutor(threads);
        timer = thread.scheduleWithFixedDelay(FullHeap.retrying(this::tick), UNATTENDED_INTERVAL.toSeconds(),
                UNATTENDED_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Opens another temporary file beside the index's. */
    public IndexFile newFile() {
        return IndexFile.in(directory);
    }

    /** Returns the index, brought up to date if that is quick. */
    public MessageIndex current() {
        await(startIfStale(), SHORT_PASS.minus(busyFor()));
        return index();
    }

    /** Waits for a pass that starts after this call, and returns whether it ended in time. */
    public boolean refresh(Duration timeout) {
        return await(requestRefresh(), timeout);
    }

    /** As {@link #refresh}, but of the other queues it opens only those that have changed. */
    public boolean refreshDeadLetters(Duration timeout) {
        return await(startForDeadLetters(), timeout);
    }

    private synchronized CompletableFuture<Void> startForDeadLetters() {
        start(false, FailureQueue::isDeadLetterQueue);
        return pass;
    }

    public synchronized CompletableFuture<Void> requestRefresh() {
        if (!urgentPassQueued) {
            urgentPassQueued = true;
            start(true);
        }
        return pass;
    }

    /** Makes the next request look at the queues, however recent the last pass is. */
    public synchronized void expire() {
        expired = true;
    }

    private synchronized void tick() {
        if (pass.isDone()) {
            start(false);
        }
    }

    private synchronized CompletableFuture<Void> startIfStale() {
        boolean recent = lastPass.filter(end -> Duration.between(end, now()).abs().compareTo(MAX_AGE) < 0).isPresent();
        if (pass.isDone() && (expired || !recent)) {
            start(false);
        }
        return pass;
    }

    private void start(boolean urgent) {
        start(urgent, any -> false);
    }

    private synchronized void start(boolean urgent, Predicate<FailureQueue> wanted) {
        boolean all = urgent || expired;
        expired = false;
        busySince = pass.isDone() ? System.nanoTime() : busySince;
        pass = CompletableFuture.runAsync(() -> run(urgent, all, wanted), thread);
    }

    private synchronized Duration busyFor() {
        return pass.isDone() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - busySince);
    }

    private void run(boolean urgent, boolean all, Predicate<FailureQueue> wanted) {
        synchronized (this) {
            urgentPassQueued &= !urgent;
        }
        try (SessionGroup sessions = new SessionGroup(ports, 0)) {
            if (thread.isShutdown()) {
                return;
            }
            if (index().hasFailed()) {
                replaceIndex();
            }
            QueueReadings readings = QueueReadings.of(ports.server(), !all);
            track(discovery.discover(sessions, readings, now(), urgent));
            looks.pass(queues.values(), readings, sessions, now(), wanted.or(any -> all), urgent);
            problem = "";
        } catch (RuntimeException | Error e) {
            problem = thread.isShutdown() ? "" : FailuresMessage.report("indexing", e);
        } finally {
            lastPass = Optional.of(now());
        }
    }

    private void replaceIndex() {
        index().close();
        queues.clear();
        context = new IndexContext(new MessageIndex(IndexFile.inMemory("the file failed; is the disk full?")),
                context.journal(), context.clock());
    }

    private void track(List<PortQueues> found) {
        Set<String> unused = new HashSet<>(queues.keySet());
        for (FailureQueue queue : FailureQueue.of(found)) {
            unused.remove(queue.key());
            queues.computeIfAbsent(queue.key(), key -> new TrackedQueue(queue, context)).describe(queue, found);
        }
        unused.forEach(key -> queues.remove(key).forget());
    }

    /** Returns whether the task ended in time. */
    public static boolean await(Future<?> task, Duration timeout) {
        try {
            task.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // tasks report their own failures
        }
        return task.isDone();
    }

    public MessageIndex index() {
        return context.index();
    }

    public OtherIds otherIds() {
        return new OtherIds(context);
    }

    public Instant now() {
        return context.clock().instant();
    }

    public List<TrackedQueue> queues() {
        return List.copyOf(queues.values());
    }

    public TrackedQueue queueOf(IndexedMessage row) {
        return Optional.ofNullable(queues.get(row.queueKey())).orElseThrow(
                () -> new PortRefusedException("No port uses queue " + row.message().queue() + " any more."));
    }

    /** Call this before reading the index, so that an incomplete answer is never labelled complete. */
    public Freshness freshness() {
        return freshness(any -> true);
    }

    /** The same, with the warnings of the query's ports, and of those that it leaves out. */
    public Freshness freshness(MessageQuery query) {
        if (!query.port().isEmpty()) {
            return freshness(query.port()::equals);
        }
        Freshness own = freshness();
        return new Freshness(own.checkedAt(), own.indexing(), Stream.concat(own.warnings().stream(), query.fleet()
                ? ports.borrowed().gaps().stream() : Warnings.ofPortsElsewhere(discovery.portsElsewhere())).toList());
    }

    /** Returns why the index may lack messages that the query means. Other ports and queues do not count. */
    public List<String> gaps(MessageQuery query) {
        List<TrackedQueue> meant = queues().stream().filter(queue -> mayHold(queue.queue(), query)).toList();
        Predicate<String> concerned = port -> query.port().isEmpty() || query.port().equals(port);
        if (!query.queue().isEmpty()) {
            concerned = concerned.and(port -> meant.stream().flatMap(queue -> queue.queue().users().stream())
                    .anyMatch(user -> user.port().equals(port)));
        }
        List<String> gaps = new ArrayList<>(Warnings.ofGaps(problem, discovery, meant, concerned, any -> false));
        if (query.fleet() && query.queue().isEmpty()) {
            gaps.addAll(ports.borrowed().gaps());
        }
        return gaps;
    }

    private static boolean mayHold(FailureQueue queue, MessageQuery query) {
        boolean inPlace = switch (query.place()) {
            case "BACKOUT" -> !queue.backoutUsers().isEmpty();
            case "DEAD_LETTER" -> queue.isDeadLetterQueue();
            default -> true;
        };
        return inPlace && (query.queue().isEmpty() || queue.hasName(query.queue()));
    }

    public Freshness freshness(Predicate<String> ports) {
        boolean indexing = lastPass.isEmpty() || busyFor().compareTo(SHORT_PASS) >= 0;
        return new Freshness(Stream.concat(lastPass.stream(), queues().stream().flatMap(q -> q.checkedAt().stream()))
                .min(Comparator.naturalOrder()), indexing, warnings(ports, any -> false));
    }

    public List<String> warnings(Predicate<String> ports, Predicate<String> explained) {
        return Warnings.of(problem, discovery, queues(), ports, explained);
    }

    /** A running pass ends at its next write. */
    @Override
    public void close() {
        timer.cancel(false);
        thread.shutdown();
        index().close();
    }
}
