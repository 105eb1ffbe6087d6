// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.constants.CMQC;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The routes of a configuration, in the order that it asks for.
 *
 * @param limit for each route; empty if the caller waits for as long as IBM's client does
 * @param tries how often to go through the routes when only one particular queue manager will do
 */
record RoutePlan(List<Route> routes, Optional<Duration> limit, int tries) {
    /** IBM's client picks the entry of a whole table, so another try may reach another member of a weighted group. */
    private static final int GROUP_TRIES = 8;
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /**
     * Reads the channel table, if there is one. Its entries get the security exit, unless they have one.
     *
     * @throws ConnectFailure also if a route could lead to a stranger
     */
    static RoutePlan of(ConnectionConfig config, Optional<String> securityExit) throws ConnectFailure {
        Optional<URL> table = config.channelTable();
        if (table.isPresent()) {
            return ofTable(config, table.get(), securityExit);
        }
        TlsRefusal.requireNone(config, channels(config));
        List<Route> routes = new ArrayList<>();
        if (config.transport() != ConnectionConfig.Transport.CLIENT) {
            routes.add(new Route.Bindings());
        }
        if (config.transport() != ConnectionConfig.Transport.BINDINGS) {
            config.addresses().forEach(address -> routes.add(new Route.Tcp(address)));
        }
        return new RoutePlan(routes,
                config.addressTimeout(!config.get(ConnectionProperties.CONNECTION_NAME_LIST).isEmpty()), 1);
    }

    private static RoutePlan ofTable(ConnectionConfig config, URL url, Optional<String> securityExit)
            throws ConnectFailure {
        Route.Table whole = new Route.Table(url);
        String name = config.get(ConnectionProperties.QUEUE_MANAGER);
        // first, because it checks the size, and the check of the channels has IBM's client read the table
        Optional<ChannelTable> json = read(url, config.addressTimeout(true).orElseThrow());
        TlsRefusal.requireNone(config, channels(config, url, json));
        List<Route> routes = json.map(table -> split(table, url, name, securityExit)).orElse(List.of());
        return routes.isEmpty()
                ? new RoutePlan(List.of(whole), config.addressTimeout(false), name.startsWith("*") ? GROUP_TRIES : 1)
                : new RoutePlan(routes, config.addressTimeout(true), 1);
    }

    /** Returns the channels that a connection may use, or none if neither properties nor table ask for TLS. */
    static List<ChannelSecurity> channels(ConnectionConfig config) throws ConnectFailure {
        Optional<URL> table = config.channelTable();
        return table.isEmpty() ? List.of(ChannelSecurity.of(config))
                : channels(config, table.get(), read(table.get(), config.addressTimeout(true).orElseThrow()));
    }

    private static List<ChannelSecurity> channels(ConnectionConfig config, URL url, Optional<ChannelTable> json)
            throws ConnectFailure {
        if (config.securityProperties().isEmpty() && json.filter(ChannelTable::isClearText).isPresent()) {
            return List.of(); // such a table works without the client's private parser
        }
        return ChannelTableCheck.channels(config.get(ConnectionProperties.QUEUE_MANAGER), new Route.Table(url));
    }

    /** Returns empty for a table that only IBM's client can read, or whose fault it should report. */
    private static Optional<ChannelTable> read(URL url, Duration limit) throws ConnectFailure {
        try {
            return Optional.of(ChannelTable.read(url, limit));
        } catch (ChannelTable.TooLargeException e) {
            throw new ConnectFailure(CMQC.MQRC_CLIENT_CONN_ERROR, "cannot connect with channel table "
                    + ConnectionProperties.CCDT_URL.show(url.toString()) + ": it is " + e.getMessage());
        } catch (SocketTimeoutException e) {
            // IBM's client would ask again, and wait for ever
            throw new ConnectFailure(CMQC.MQRC_HOST_NOT_AVAILABLE, "cannot connect with channel table "
                    + ConnectionProperties.CCDT_URL.show(url.toString()) + ": its server gave no answer within "
                    + limit.toSeconds() + " s (addressTimeout)");
        } catch (CharacterCodingException e) {
            warnOnce(url, "it is not JSON in UTF-8");
            return Optional.empty();
        } catch (IOException | IllegalArgumentException reportedByTheClient) {
            return Optional.empty();
        }
    }

    /** Returns no route for a table whose fault IBM's client should report. */
    private static List<Route> split(ChannelTable table, URL url, String name, Optional<String> securityExit) {
        List<ChannelTable.Entry> entries;
        try {
            entries = inOrder(table.entries(name));
        } catch (IOException | IllegalArgumentException reportedByTheClient) {
            return List.of();
        }
        boolean asItIs = securityExit.isEmpty()
                && entries.stream().mapToInt(entry -> entry.addresses().size()).sum() == 1;
        List<Route> routes = new ArrayList<>();
        try {
            for (ChannelTable.Entry entry : entries) {
                for (int i = 0; i < entry.addresses().size(); i++) {
                    String address = entry.addresses().get(i);
                    URL forClient = asItIs ? url
                            : TableCopies.of(entry.channel() + ' ' + address, table.narrowedTo(entry, i, securityExit));
                    routes.add(new Route.Table(url, forClient, address, entry.index(),
                            entry.weight() > 0 && !entry.preferred()));
                }
            }
        } catch (IOException e) {
            warnOnce(url, "a copy cannot be written to java.io.tmpdir (" + e + ")");
            return List.of();
        }
        return List.copyOf(routes);
    }

    private static void warnOnce(URL url, String reason) {
        String shown = ConnectionProperties.CCDT_URL.show(url.toString());
        if (WARNED.add(shown)) {
            ConnectorMessage.TABLE_NOT_SPLIT.log(shown, reason);
        }
    }

    /** IBM's order (CLNTWGHT): weight 0 first, by channel name, then the others at random in proportion to weight. */
    private static List<ChannelTable.Entry> inOrder(List<ChannelTable.Entry> entries) {
        List<ChannelTable.Entry> lots = new ArrayList<>();
        entries.forEach(entry -> lots.addAll(Collections.nCopies(Math.max(0, Math.min(entry.weight(), 99)), entry)));
        Collections.shuffle(lots, ThreadLocalRandom.current());
        lots.addAll(0, entries.stream().filter(entry -> entry.weight() <= 0)
                .sorted(Comparator.comparing(ChannelTable.Entry::channel)).toList());
        return lots.stream().distinct().toList();
    }
}
