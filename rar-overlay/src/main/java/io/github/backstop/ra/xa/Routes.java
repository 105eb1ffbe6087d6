// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The known ways to reach queue managers. Credentials are never stored, so they come from the configuration. */
final class Routes {
    private static final int MOST = 1000;

    // guarded by this; least recently used first
    private final Map<ConnectionSettings, Route> routes = new LinkedHashMap<>(16, 0.75f, true);

    private static final class Route {
        final Set<String> qmids = new HashSet<>();
        boolean portReadsAll;
        boolean portReadsOne;
        /** How many queue managers the last warning named. */
        int reported = 1;
    }

    synchronized void usedByPort(ConnectionSettings settings, boolean readsAllMembers) {
        Route route = route(settings);
        route.portReadsAll |= readsAllMembers;
        route.portReadsOne |= !readsAllMembers;
    }

    synchronized void reached(ConnectionSettings settings, String qmid) {
        Route route = route(settings);
        if (qmid.isEmpty()) {
            return;
        }
        route.qmids.add(qmid);
        boolean severalMeant = !settings.queueManager().isBlank() || (route.portReadsAll && !route.portReadsOne);
        // By name, because a queue manager that is created again has a new QMID.
        List<String> names = route.qmids.stream().map(Routes::nameIn).distinct().sorted().toList();
        if (!severalMeant && names.size() > route.reported) {
            route.reported = names.size();
            XaMessage.SEVERAL_QUEUE_MANAGERS.log(settings, String.join(", ", names));
        }
    }

    private Route route(ConnectionSettings settings) {
        Route route = routes.computeIfAbsent(settings.withoutClientId(), key -> new Route());
        if (routes.size() > MOST) {
            routes.remove(routes.keySet().iterator().next());
        }
        return route;
    }

    /** Returns the queue manager's name, which a QMID has before the time of its creation. */
    static String nameIn(String qmid) {
        return qmid.replaceFirst("_\\d{4}-.*", "");
    }

    /** The most recently used come first: an older one may hold a password that has been changed since. */
    private synchronized List<ConnectionSettings> to(Decision decision) {
        List<ConnectionSettings> found = new ArrayList<>();
        routes.forEach((settings, route) -> {
            if (route.qmids.contains(decision.qmid()) || settings.toString().equals(decision.address())) {
                found.add(0, settings);
            }
        });
        return found;
    }

    /** @param qmid empty for settings that have not connected yet */
    record Target(ConnectionSettings settings, String qmid) { }

    /** The most recently used come first. */
    synchronized List<Target> targets() {
        List<Target> found = new ArrayList<>();
        routes.forEach((settings, route) -> (route.qmids.isEmpty() ? Set.of("") : route.qmids)
                .forEach(qmid -> found.add(0, new Target(settings, qmid))));
        return found;
    }

    /** Connects to the queue manager that holds the branch. Any other would deny knowing it, as if it were done. */
    XAConnection connect(Decision decision) throws JMSException {
        JMSException first = null;
        for (ConnectionSettings settings : to(decision)) {
            try {
                return new MqConnections(settings).xaConnection(decision.qmid());
            } catch (JMSException e) {
                first = first == null ? e : first;
            }
        }
        throw first != null ? first
                : new JMSException("no port or connection factory for this queue manager has been started");
    }
}
