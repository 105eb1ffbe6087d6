// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.SimulatedPort;
import io.github.backstop.fleet.member.SimulatedPort.Fault;
import io.github.backstop.fleet.member.SimulatedServer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.management.JMException;

/** The real alerts of several servers on one database, with the default times. Time is in virtual seconds. */
final class AlertSimulation {
    static final int AFTER = 30;
    private static final int STEP = 10;
    private static final int DATABASE_STEP = 60;
    /** It is never called: the notifications are read from the outbox's table. */
    private static final Webhook WEBHOOK = new Webhook(URI.create("http://127.0.0.1/"));

    record Sent(long at, String event, String subject, boolean firing, String text) {
        boolean saysCured() {
            return !firing && !text.contains("no longer watched");
        }
    }

    final Map<String, SimulatedServer> servers = new TreeMap<>();
    final Map<String, Fault> faults = new TreeMap<>(Map.of("a", Fault.NONE, "b", Fault.NONE));
    final List<Sent> sent = new ArrayList<>();
    long now;
    boolean recovering;
    private final Map<String, Alerts> alerts = new TreeMap<>();
    private final SharedDatabase database;

    AlertSimulation(SharedDatabase database) {
        this.database = database;
        sql("delete from backstop_alert");
    }

    /** Its console runs at once. Its port appears after the first time, and is Starting for the second. */
    SimulatedServer boot(String name, int deploying, int starting) {
        SimulatedServer server = new SimulatedServer(name, servers.values(), database, now + deploying,
                now + deploying + starting);
        servers.put(name, server);
        faults.putIfAbsent(name, Fault.NONE);
        restartAlerts(name, WEBHOOK);
        return server;
    }

    Outbox restartAlerts(String name, Webhook webhook) {
        SimulatedServer server = servers.get(name);
        WatchSettings settings = new WatchSettings(SimulatedServer.QUIET, Optional.empty(), Duration.ofSeconds(AFTER),
                "");
        Troubles troubles = new Troubles(server.known, server.ports, new ServerRun(name + now, () -> recovering),
                settings.after());
        Outbox outbox = new Outbox(database, webhook);
        alerts.put(name, new Alerts(troubles, database, outbox, settings));
        return outbox;
    }

    void removeWebhook(String name) {
        alerts.remove(name);
    }

    void everywhere(Fault fault) {
        faults.replaceAll((server, before) -> fault);
    }

    /** Returns what was sent meanwhile. */
    List<Sent> pass(long seconds) throws JMException {
        for (long end = now + seconds; now < end;) {
            now += STEP;
            if (now % DATABASE_STEP == 0) {
                sql("update backstop_alert set raised_at = raised_at - interval '" + DATABASE_STEP + "' second");
            }
            for (Map.Entry<String, SimulatedServer> server : servers.entrySet()) {
                server.getValue().advance(now, faults.get(server.getKey()));
                if (server.getValue().isRunning() && alerts.containsKey(server.getKey())) {
                    alerts.get(server.getKey()).check(server.getValue().view(),
                            server.getValue().ports.readAt(Instant.ofEpochSecond(now)));
                }
            }
        }
        List<Sent> news = database.transaction(connection -> Sql.query(connection,
                "select body from backstop_notification order by id", row -> parse(row.getString(1))));
        sql("delete from backstop_notification");
        sent.addAll(news);
        return news;
    }

    /** Returns the last notification of each alert that has not ended. */
    List<Sent> open() {
        Map<String, Sent> last = new TreeMap<>();
        sent.forEach(one -> last.put(one.event() + one.subject(), one));
        return last.values().stream().filter(Sent::firing).toList();
    }

    /** Returns what a reader finds who searches the chat for the port. */
    List<Sent> aboutThePort() {
        return sent.stream().filter(one -> one.subject().equals(SimulatedPort.NAME)).toList();
    }

    Sent lastWord() {
        List<Sent> words = aboutThePort();
        return words.get(words.size() - 1);
    }

    void sql(String statement) {
        database.transaction(connection -> Sql.update(connection, statement));
    }

    private static Sent parse(String json) {
        JsonObject body = Json.createReader(new StringReader(json)).readObject();
        return new Sent(Instant.parse(body.getString("time")).getEpochSecond(), body.getString("event"),
                body.getString("subject"), body.getString("status").equals("firing"), body.getString("text"));
    }
}
