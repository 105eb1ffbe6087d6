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

    // guarded by this; the QMIDs that each has led to, least recently used first
    private final Map<ConnectionSettings, Set<String>> routes = new LinkedHashMap<>(16, 0.75f, true);

    synchronized void reached(ConnectionSettings settings, String qmid) {
        Set<String> reached = routes.computeIfAbsent(settings.withoutClientId(), key -> new HashSet<>());
        if (!qmid.isEmpty() && reached.add(qmid)) {
            // By name, because a queue manager that is created again has a new QMID.
            List<String> names = reached.stream().map(Routes::nameIn).distinct().sorted().toList();
            if (names.size() > 1 && settings.queueManager().isBlank()) {
                XaMessage.SEVERAL_QUEUE_MANAGERS.log(settings, String.join(", ", names));
            }
        }
        if (routes.size() > MOST) {
            routes.remove(routes.keySet().iterator().next());
        }
    }

    /** Returns the queue manager's name, which a QMID has before the time of its creation. */
    static String nameIn(String qmid) {
        return qmid.replaceFirst("_\\d{4}-.*", "");
    }

    /** The most recently used come first: an older one may hold a password that has been changed since. */
    private synchronized List<ConnectionSettings> to(Decision decision) {
        List<ConnectionSettings> found = new ArrayList<>();
        routes.forEach((settings, reached) -> {
            if (reached.contains(decision.qmid()) || settings.toString().equals(decision.address())) {
                found.add(0, settings);
            }
        });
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
