// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.testing.Http;
import io.github.backstop.dlq.QueueWork;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.state.PortIdentity;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.resource.ResourceException;
import java.io.BufferedReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.JMX;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** One port that failed messages hold up, and its console. No message fails for long enough to be moved. */
abstract class OperatedPort extends Incident {

    static final String PORT = "LP.ORDERS";

    /** What failed messages do to the port. */
    enum Trouble { STOPPED, RETRYING, PAUSED }

    final ListenerPortMXBean port =
            JMX.newMXBeanProxy(MBEANS, new PortIdentity(PORT, "", "").objectName(), ListenerPortMXBean.class);
    TestServer console;

    @BeforeEach
    void openConsole() {
        console = new TestServer(MBEANS, journal, directory);
    }

    @AfterEach
    void closeConsole() {
        console.failures.close();
    }

    /** Returns the ids of the messages that it has put first. */
    List<String> deploy(Trouble trouble, String... bodies) throws ResourceException, MQException {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        if (trouble == Trouble.PAUSED) {
            failure = body -> new UncheckedIOException(new ConnectException("Connection refused"));
        }
        List<String> ids = new ArrayList<>();
        for (String body : bodies) {
            ids.add(put(body));
        }
        activate("ORDERS", spec -> {
            spec.setStateRetention("NONE"); // or a stop would outlast its test
            if (trouble != Trouble.STOPPED) {
                spec.setProfile("production");
                spec.setRetryFor("86400");
                spec.setKeepOrder(String.valueOf(trouble == Trouble.RETRYING));
                spec.setRedeliveryDelay(trouble == Trouble.RETRYING ? "3600000" : "1000");
                spec.setMaximumRedeliveryDelay("3600000");
                spec.setOutagePause("1");
                spec.setOutagePauseLimit("3600");
            }
        });
        await().untilAsserted(() -> assertThat(port.getCondition()).as(port.getReason()).isEqualTo(trouble.name()));
        return ids;
    }

    String put(String body) throws MQException {
        MQMessage message = Sender.jms("ORDERS", "", body);
        sender.put("ORDERS", message);
        return "ID:" + HexFormat.of().formatHex(message.messageId);
    }

    List<String> idsOn(String queue) {
        return queueManager.queue(queue).browse().stream()
                .map(message -> "ID:" + HexFormat.of().formatHex(message.descriptor().messageId())).toList();
    }

    /** Does what {@code backstop dlq move} does without a login to the console. */
    void moveUnseen(String from, String to) throws Exception {
        MQQueueManager manager = new MqConnector(Map.of("connectionNameList",
                "127.0.0.1(" + queueManager.port() + ")")).baseConnection();
        try {
            QueueWork.of("move", from, to, "", 1, 0).perform(manager, new BufferedReader(new StringReader("")),
                    shown -> { });
        } finally {
            manager.disconnect();
        }
    }

    /** Does what a page's button does. */
    Http post(String action) {
        return console.send(new Http("POST", "/api", "/ports/" + PORT + "/" + action));
    }

    JsonObject get(String target) {
        return Json.createReader(new StringReader(console.send(Http.get("/api", target)).body.toString())).readObject();
    }

    void awaitStory(String id, String... patterns) {
        await().untilAsserted(() -> assertThat(story("messageId=" + id)).zipSatisfy(List.of(patterns),
                (line, pattern) -> assertThat(line).matches(pattern)));
    }

    /** Returns the kind and the text of each entry, the oldest first. */
    List<String> story(String filter) {
        List<String> lines = new ArrayList<>();
        get("/history?" + filter).getJsonArray("entries").getValuesAs(JsonObject.class)
                .forEach(entry -> lines.add(entry.getString("kind") + " " + entry.getString("text")));
        Collections.reverse(lines);
        return lines;
    }

    /** Returns where the message's history says that it is. */
    String now(String id) {
        return get("/history?messageId=" + id).getString("now");
    }

    String search(String text) {
        return MessagePages.search(console, text, Http.OPERATOR);
    }

    /** Lets the watch's interval pass. */
    void pollQueues() {
        port.refreshWatchedQueues(1, 10_000); // one that is running may have begun too early
        port.refreshWatchedQueues(0, 10_000);
    }

    boolean isSettled() {
        return !Set.of("STARTING", "STOPPING", "RECOVERING").contains(port.getCondition()) && !port.isStarting()
                && port.getActiveSessions() == 0 && (!port.isPaused() || !port.getNextAttempt().isEmpty());
    }
}
