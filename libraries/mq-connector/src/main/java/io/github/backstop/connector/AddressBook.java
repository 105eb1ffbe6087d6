// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.LoginHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What earlier connections have learnt about addresses. It is shared, so that a silent host costs its time limit once
 * and not once for each port, mover and factory. It only orders the attempts: nothing here is trusted. Thread safe.
 */
final class AddressBook {
    static final AddressBook SHARED = new AddressBook(System::nanoTime);

    private static final int MOST = 1000;
    private static final long LONGEST_PAUSE = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier nanoTime;
    // guarded by this
    private final Map<String, Address> addresses = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<List<String>, String> lastWorked = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Address {
        String queueManagerId = "";
        boolean silent;
        /** When the attempts were given up that have not returned yet, oldest first. */
        final List<Long> hanging = new ArrayList<>();
    }

    AddressBook(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Silent addresses come last. Before that, those of the wanted QMID, then those that refused the login longest ago
     * or never, then the one that worked last.
     */
    synchronized List<Route> inOrder(List<Route> routes, String wanted, LoginHistory login) {
        String last = lastWorked.getOrDefault(key(routes), "");
        return routes.stream().sorted(Comparator.comparing(this::isSilent)
                .thenComparing(route -> !leadsTo(route, wanted))
                .thenComparing(route -> !(route instanceof Route.Bindings))
                .thenComparingLong(route -> login.lastRefusal(route.address()))
                .thenComparing(route -> !route.address().equals(last))).toList();
    }

    synchronized boolean leadsTo(Route route, String queueManagerId) {
        return !queueManagerId.isEmpty() && of(route).queueManagerId.equals(queueManagerId);
    }

    synchronized boolean isSilent(Route route) {
        return of(route).silent;
    }

    /** Notes the route that a connection to any queue manager took. */
    synchronized void worked(List<Route> routes, Route route) {
        lastWorked.put(key(routes), route.isBalanced() ? "" : route.address());
        trim(lastWorked);
    }

    /** The QMID is empty if the connection did not ask for it. */
    synchronized void answered(Route route, String queueManagerId) {
        Address address = of(route);
        address.silent = false;
        address.queueManagerId = queueManagerId.isEmpty() ? address.queueManagerId : queueManagerId;
    }

    /** Returns what to call when the attempt returns after all. */
    synchronized Runnable gaveUp(Route route) {
        Address address = of(route);
        Long now = nanoTime.getAsLong();
        address.silent = true;
        address.hanging.add(now);
        return () -> {
            synchronized (this) {
                address.hanging.remove(now);
            }
        };
    }

    /**
     * An attempt on a frozen host keeps its thread and socket, perhaps for ever. So while there are such attempts, the
     * next one waits for a tenth of the oldest one's age.
     */
    synchronized boolean mayTry(Route route) {
        Address address = of(route);
        if (!address.silent || address.hanging.isEmpty()) {
            return true;
        }
        long now = nanoTime.getAsLong();
        return now - address.hanging.get(address.hanging.size() - 1)
                >= Math.min((now - address.hanging.get(0)) / 10, LONGEST_PAUSE);
    }

    private Address of(Route route) {
        Address address = addresses.computeIfAbsent(route.address(), key -> new Address());
        trim(addresses);
        return address;
    }

    /** A list is known by its order too. A table's order may be random. */
    private static List<String> key(List<Route> routes) {
        return routes.get(0) instanceof Route.Table ? routes.stream().map(Route::address).sorted().toList()
                : routes.stream().map(Route::address).toList();
    }

    private static void trim(Map<?, ?> leastRecentFirst) {
        if (leastRecentFirst.size() > MOST) {
            leastRecentFirst.remove(leastRecentFirst.keySet().iterator().next());
        }
    }
}
