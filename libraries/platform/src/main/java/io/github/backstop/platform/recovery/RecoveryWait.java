// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.common.privacy.Sentence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/** Shows that recovery waits, from its first failed attempt until it is closed. It belongs to the waiting thread. */
public final class RecoveryWait implements AutoCloseable {
    private static final int ATTEMPTS_PER_WARNING = 60;

    public interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    private final String resource;
    /** Takes the files whose deletion ends the wait. */
    private final UnaryOperator<String> remedy;
    private final ShownWait shown = new ShownWait();

    private RecoveryWait(String resource, UnaryOperator<String> remedy) {
        this.resource = resource;
        this.remedy = remedy;
    }

    public static RecoveryWait forDatabase(String name) {
        return forResource(AwaitedResource.DATABASE + name, "a valid login and the recovery grants");
    }

    public static RecoveryWait forQueueManager(String name) {
        return forResource(AwaitedResource.QUEUE_MANAGER + name, "a valid login");
    }

    private static RecoveryWait forResource(String resource, String access) {
        return new RecoveryWait(resource, files -> "make it reachable, with " + access + ". To go on without it, "
                + "delete " + files + ", and finish its prepared branches by hand before the next restart");
    }

    static RecoveryWait forNodeId(SavedNodeId crashed) {
        return new RecoveryWait(AwaitedResource.NODE_ID + crashed.id(), file -> "if this server has replaced that one "
                + "and has its transaction log, restart it with the old name, or the transaction service's property "
                + "xa-servername=" + crashed.host() + ". If it is a copy of a server that still runs, delete " + file
                + " instead, and leave that server's branches alone. If the log is lost, delete that file, and finish "
                + "the prepared branches by hand");
    }

    /** Repeats the attempt every second, until it succeeds or no marker is left. Then it closes this wait. */
    public <T, E extends Exception> T repeat(Attempt<T, E> attempt, Supplier<List<Path>> markers,
            Function<Exception, Sentence> describe, BiConsumer<String, List<Path>> warn) throws E {
        try (this) {
            for (int failures = 0;; failures++) {
                try {
                    return attempt.run();
                } catch (Exception e) {
                    List<Path> left = markers.get();
                    if (left.isEmpty() || Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                    Sentence reason = describe.apply(e);
                    failed(reason, left);
                    if (failures % ATTEMPTS_PER_WARNING == 0) {
                        warn.accept(reason.whole(), left);
                    }
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    /** @param markers the files whose deletion ends the wait */
    public void failed(Sentence reason, Collection<Path> markers) {
        String files = markers.stream().map(Path::toString).collect(Collectors.joining(" and "));
        shown.show(new AwaitedResource(SafeText.line(resource), SafeText.line(reason.whole()),
                SafeText.line(reason.plain()), SafeText.line(remedy.apply(files))));
    }

    @Override
    public void close() {
        shown.hide();
    }

    /** Returns the waits of all adapters and data sources, whichever class loader they have. */
    public static List<AwaitedResource> all(MBeanServer jmx) {
        List<AwaitedResource> found = new ArrayList<>();
        try {
            for (ObjectName name : jmx.queryNames(new ObjectName(ShownWait.NAME + "*"), null)) {
                try {
                    CompositeData data = (CompositeData) jmx.getAttribute(name, "Awaited");
                    found.add(new AwaitedResource((String) data.get("name"), (String) data.get("reason"),
                            (String) data.get("outline"), (String) data.get("remedy")));
                } catch (InstanceNotFoundException ended) {
                    // since the query
                }
            }
        } catch (JMException e) {
            throw new IllegalStateException("cannot read whether recovery waits", e);
        }
        return found.stream().distinct().sorted(Comparator.comparing(AwaitedResource::name)).toList();
    }
}
