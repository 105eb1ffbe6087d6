// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One bean or bare loop, with a queue of its own. A port has the name of its queue. */
record Receiver(Kind kind, int sessions, String queue, Map<String, String> settings) {

    enum Kind {
        DEFAULT("default port"), PRODUCTION("profile=production"), BACKSTOP("engine=BACKSTOP"), NON_ASF("non-ASF"),
        BARE("bare XA loop"), ACTIVEMQ("ActiveMQ");

        final String title;

        Kind(String title) {
            this.title = title;
        }

        /** With several sessions, the production profile stands for Backstop's consumer. */
        static List<Kind> compared() {
            return List.of(DEFAULT, PRODUCTION, NON_ASF, BARE, ACTIVEMQ);
        }

        Receiver with(int sessions) {
            return new Receiver(this, sessions, name() + "_" + sessions, Map.of());
        }
    }

    Receiver variant(String name, Map<String, String> properties) {
        return new Receiver(kind, sessions, queue + "_" + name, properties);
    }

    boolean retries() {
        return kind == Kind.PRODUCTION || settings.containsKey("retryFor");
    }

    String adapter() {
        return kind == Kind.ACTIVEMQ ? "activemq" : "backstop";
    }

    Map<String, String> activation() {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("destination", queue, "destinationType", "jakarta.jms.Queue"));
        String count = Integer.toString(sessions);
        all.putAll(kind == Kind.ACTIVEMQ ? Map.of("maxSessions", count)
                : Map.of("maximumSessions", count, "maximumRetries", "-1", "listenerPort", queue));
        all.putAll(switch (kind) {
            case PRODUCTION -> Map.of("profile", "production");
            case BACKSTOP -> Map.of("engine", "BACKSTOP");
            case NON_ASF -> Map.of("nonASFTimeout", "600000");
            default -> Map.of();
        });
        return all;
    }
}
