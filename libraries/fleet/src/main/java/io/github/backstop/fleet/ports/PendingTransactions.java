// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.common.privacy.Sentence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/**
 * The transaction branches that are in doubt, read from the MXBeans of all adapters and of Backstop's data sources.
 *
 * @param branches  those at a queue manager
 * @param completed how many others were completed on a new connection
 */
public record PendingTransactions(List<Branch> branches, long completed, Databases databases) {

    private static final String ADAPTERS = "Transactions";
    private static final String DATA_SOURCES = "DatabaseTransactions";
    private static final String PENDING = "PendingBranches";
    private static final String COMPLETED = "CompletedBranchCount";

    /** @param detail why the latest attempt failed, or why there is none; it may be an exception's text */
    public record Branch(String xid, String outcome, long ageSeconds, String description, String detail) {
        public Sentence sentence() {
            return Sentence.quoting(detail.isEmpty() ? "" : "; " + detail, "").between(description, "");
        }
    }

    /** @param watched how many decisions are kept in case their branches, which no database lists, appear late */
    public record Databases(List<Branch> branches, long completed, long watched) { }

    public PendingTransactions(List<Branch> branches, long completed) {
        this(branches, completed, new Databases(List.of(), 0, 0));
    }

    public static PendingTransactions of(MBeanServer server) {
        return new PendingTransactions(listed(server, ADAPTERS, PENDING), sum(server, ADAPTERS, COMPLETED),
                new Databases(listed(server, DATA_SOURCES, PENDING, "UnclaimedDecisions"),
                        sum(server, DATA_SOURCES, COMPLETED), sum(server, DATA_SOURCES, "WatchedBranchCount")));
    }

    /** Returns those at queue managers and at databases. */
    public List<Branch> all() {
        return Stream.concat(branches.stream(), databases.branches().stream()).toList();
    }

    private static List<Branch> listed(MBeanServer server, String type, String... attributes) {
        Map<String, Branch> branches = new TreeMap<>(); // those that share a directory list the same ones
        Arrays.stream(attributes).flatMap(attribute -> read(server, type, attribute, CompositeData[].class))
                .flatMap(Arrays::stream).map(PendingTransactions::branch)
                .forEach(branch -> branches.putIfAbsent(branch.xid(), branch));
        return List.copyOf(branches.values());
    }

    private static long sum(MBeanServer server, String type, String attribute) {
        return read(server, type, attribute, Long.class).mapToLong(Long::longValue).sum();
    }

    private static <T> Stream<T> read(MBeanServer server, String type, String attribute, Class<T> kind) {
        List<T> values = new ArrayList<>();
        try {
            for (ObjectName name : server.queryNames(new ObjectName("io.github.backstop:type=" + type + ",*"), null)) {
                try {
                    values.add(kind.cast(server.getAttribute(name, attribute)));
                } catch (InstanceNotFoundException undeployed) {
                    // since the query
                }
            }
        } catch (JMException e) {
            throw new IllegalStateException("cannot read the pending transactions", e);
        }
        return values.stream();
    }

    private static Branch branch(CompositeData data) {
        String outcome = (String) data.get("outcome");
        long age = (Long) data.get("ageSeconds");
        return new Branch((String) data.get("xid"), outcome, age,
                Stream.of(outcome + " pending for " + age + " s", part(data, "", "owner"),
                        part(data, "", "queueManager"), part(data, "database ", "database"))
                        .filter(part -> !part.isEmpty()).collect(Collectors.joining("; ")),
                part(data, "", "lastFailure"));
    }

    private static String part(CompositeData data, String label, String key) {
        return data.containsKey(key) && !data.get(key).equals("") ? label + data.get(key) : "";
    }
}
