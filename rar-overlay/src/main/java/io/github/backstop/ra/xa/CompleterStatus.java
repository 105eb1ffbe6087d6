// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.platform.recovery.Orphans;
import io.github.backstop.platform.recovery.OrphansMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;

/** Reports the completer's progress in the log and in JMX. */
final class CompleterStatus implements TransactionsMXBean {
    private static final String NAME = "io.github.backstop:type=Transactions,id=";
    private static final Duration REMINDER = Duration.ofMinutes(5);

    private record Failure(String text, Instant logged) { }

    private final UUID id = UUID.randomUUID();
    private final Set<String> registered = ConcurrentHashMap.newKeySet();
    private final DecisionStore store;
    private final AtomicLong completed = new AtomicLong();
    private final Map<BranchId, Failure> failures = new ConcurrentHashMap<>();
    private final Map<Path, Instant> unreadableSince = new ConcurrentHashMap<>();

    CompleterStatus(DecisionStore store) {
        this.store = store;
    }

    void register() {
        register(NAME + id, new StandardMBean(this, TransactionsMXBean.class, true));
    }

    void register(OrphansMXBean orphans) {
        register(Orphans.MXBEAN + id, new StandardMBean(orphans, OrphansMXBean.class, true));
    }

    private void register(String name, StandardMBean bean) {
        try {
            if (registered.add(name)) {
                ManagementFactory.getPlatformMBeanServer().registerMBean(bean, new ObjectName(name));
            }
        } catch (JMException e) {
            XaMessage.NOT_IN_JMX.log(name, e);
        }
    }

    void unregister() {
        for (String name : registered) {
            try {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(name));
            } catch (JMException e) {
                XaMessage.NOT_IN_JMX.log(name, e);
            }
        }
        registered.clear();
    }

    /** Another copy of the adapter can have its decisions in another directory, or only in memory. */
    static boolean isDecidedByAnyCopy(BranchId branch) throws JMException {
        MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
        for (ObjectName copy : jmx.queryNames(new ObjectName(NAME + "*"), null)) {
            for (CompositeData pending : (CompositeData[]) jmx.getAttribute(copy, "PendingBranches")) {
                if (pending.get("xid").equals(branch.toString()) && !pending.get("outcome").equals("UNKNOWN")) {
                    return true;
                }
            }
        }
        return false;
    }

    void warnUnlessWritable() {
        Path existing = store.directory().toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            XaMessage.NOT_WRITABLE.log(store.directory());
        }
    }

    void scanned(DecisionStore.Contents contents) {
        failures.keySet().retainAll(contents.decisions().stream().map(Decision::branch).collect(Collectors.toSet()));
        unreadableSince.keySet().retainAll(contents.unreadable().keySet());
        contents.unreadable().forEach((file, cause) -> {
            if (unreadableSince.putIfAbsent(file, Instant.now()) == null) {
                XaMessage.UNREADABLE.log(file, cause);
            }
        });
    }

    void completed(Decision decision) {
        completed.incrementAndGet();
        UndecidedBranches.SHARED.decided(decision.branch());
        if (decision.prepared()) {
            XaMessage.COMPLETED.log(decision.owner(), decision.outcome(), decision.branch(), decision.address());
        } else { // not "rolled back": a one-phase commit may have lost only its reply
            XaMessage.RELEASED.log(decision.owner(), decision.branch(), decision.address());
        }
    }

    void failed(Decision decision, Exception cause) {
        String text = XaErrors.describe(cause);
        Failure before = failures.get(decision.branch());
        Instant now = Instant.now();
        boolean due = before == null || now.isAfter(before.logged().plus(REMINDER));
        if (due) {
            XaMessage.PENDING.log(decision.owner(), decision.outcome(), decision.branch(), decision.since(), text,
                    decision.address(), decision.qmid());
        }
        failures.put(decision.branch(), new Failure(text, due ? now : before.logged()));
    }

    @Override
    public List<PendingBranch> getPendingBranches() {
        DecisionStore.Contents contents = store.scan();
        List<PendingBranch> pending = new ArrayList<>();
        for (Decision decision : contents.decisions()) {
            Failure failure = failures.get(decision.branch());
            pending.add(new PendingBranch(decision.branch().toString(), decision.outcome().name(), decision.address(),
                    decision.owner(), age(decision.since()), failure == null ? "" : failure.text()));
        }
        contents.unreadable().forEach((file, cause) -> pending.add(new PendingBranch(file.toString(), "UNKNOWN", "",
                "", age(unreadableSince.getOrDefault(file, Instant.now())), cause)));
        UndecidedBranches.SHARED.abandoned().forEach(branch -> pending.add(new PendingBranch(branch.xid(), "UNKNOWN",
                "", branch.owner(), age(branch.since()), branch.explanation())));
        pending.sort(Comparator.comparingLong(PendingBranch::ageSeconds).reversed());
        return pending;
    }

    private static long age(Instant since) {
        return Math.max(0, Duration.between(since, Instant.now()).toSeconds());
    }

    @Override
    public long getCompletedBranchCount() {
        return completed.get();
    }

    @Override
    public String getDirectory() {
        return store.directory().toString();
    }
}
