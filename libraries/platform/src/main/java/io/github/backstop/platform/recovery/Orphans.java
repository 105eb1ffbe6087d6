// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** What is known of the prepared branches that a server's recovery has left at one queue manager. */
public record Orphans(String queueManager, Listing listing) {
    public static final String MXBEAN = "io.github.backstop.recovery:type=Orphans,id=";

    /** Of several adapters, the one with the earliest constant knows most. Other releases read these names. */
    public enum Listing {
        /** A listing had none, and none can appear before the next crash. */
        EMPTY,
        /** The last successful listing had some. */
        FOUND,
        UNREADABLE,
        /** No listing has succeeded, and there is no crash marker that asks for one. */
        GIVEN_UP
    }

    public boolean needOperator() {
        return listing == Listing.FOUND || listing == Listing.UNREADABLE;
    }

    /** For those that need an operator. Quotes no exception. */
    public String text(String server) {
        boolean found = listing == Listing.FOUND;
        return "On server " + server + ", recovery after a crash " + (found ? "has" : "may have")
                + " left prepared branches at queue manager " + queueManager
                + (found ? ", and their messages are locked. Settle them"
                        : ", whose list cannot be read. Their messages would be locked. Make it reachable, and "
                                + "settle them")
                + " before any restart of that server, which would roll them back and can repeat committed work. "
                + "Run backstop check on that server for " + (found ? "their Xids." : "the reason.");
    }

    /** Returns a line such as {@code FOUND QM1} for each, for JMX and the fleet's table. */
    public static String write(Stream<Orphans> all) {
        return all.map(one -> one.listing + " " + one.queueManager).collect(Collectors.joining("\n"));
    }

    /** Returns one for each queue manager. Leaves out the listings of a later release. */
    public static List<Orphans> read(String lines) {
        Map<String, Orphans> found = new TreeMap<>();
        for (Listing listing : Listing.values()) {
            String start = listing + " ";
            lines.lines().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length()))
                    .forEach(name -> found.putIfAbsent(name, new Orphans(name, listing)));
        }
        return List.copyOf(found.values());
    }

    /** Returns what the adapters know, whichever class loader they have. */
    public static List<Orphans> all(MBeanServer jmx) {
        List<String> listings = new ArrayList<>();
        askAdapters(jmx, name -> listings.add((String) jmx.getAttribute(name, "Listings")));
        return read(String.join("\n", listings));
    }

    /** Calls {@link OrphansMXBean#include} of each adapter. */
    public static void include(MBeanServer jmx, String queueManager) {
        askAdapters(jmx, name ->
                jmx.invoke(name, "include", new Object[] {queueManager}, new String[] {String.class.getName()}));
    }

    private interface Question {
        void ask(ObjectName adapter) throws JMException;
    }

    private static void askAdapters(MBeanServer jmx, Question question) {
        try {
            for (ObjectName name : jmx.queryNames(new ObjectName(MXBEAN + "*"), null)) {
                try {
                    question.ask(name);
                } catch (InstanceNotFoundException undeployed) {
                    // since the query
                }
            }
        } catch (JMException e) {
            throw new IllegalStateException("cannot read what recovery has left", e);
        }
    }
}
