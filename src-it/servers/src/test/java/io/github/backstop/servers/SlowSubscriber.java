// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueueView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.json.JSONObject;

/** A durable subscriber with a client id and three sessions, one of which hangs. It has its own queue manager. */
final class SlowSubscriber implements AutoCloseable {

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("SLOW").start();
    private final ClientQueues queues = new ClientQueues("SLOW", queueManager);
    private final Site site;
    private final ConsoleAccess console;

    SlowSubscriber(Site site, int httpPort) {
        this.site = site;
        console = new ConsoleAccess(httpPort, SubscribersContract.USER, site.directory().resolve("password"));
    }

    /** Writes slow.jar, whose bean also has these activation properties. */
    void writeModule(String more) throws IOException {
        new ReaderModule("slow", Map.of("Slow", "listenerPort=SLOW destinationType=jakarta.jms.Topic topicName=SLOW "
                + "subscriptionDurability=Durable subscriptionName=slow clientId=slow maximumSessions=3 drainTimeout=8 "
                + "recoveryRetries=0 recoveryInterval=1 port=" + queues.port() + " " + more)).write(site);
    }

    void alterThreshold(int threshold) {
        queueManager.queues().stream().map(QueueView::name).filter(name -> name.contains("MANAGED.DURABLE"))
                .forEach(name -> queues.mqsc("ALTER QLOCAL('" + name + "') BOTHRESH(" + threshold + ")"));
    }

    /** @param change gives Apply something to do, with the number that it is given */
    void outlastsApplyAndRestart(Consumer<Integer> change) throws IOException, InterruptedException {
        awaitPort("state", "STARTED");
        change.accept(6);
        Path end = site.directory().resolve("slow-end");
        queues.publish("SLOW", "awaits " + end);
        awaitPort("activeSessions", "1");

        assertThat(console.attempt("apply SLOW").err()).contains("Nothing was changed", "outlasted drainTimeout");
        queues.publish("SLOW", "passes");
        awaitPort("committed", "1");
        assertThat(port().getInt("maximumRetries")).isEqualTo(5);

        console.attempt("stop SLOW");
        awaitPort("state", "STOPPED");
        console.attempt("start SLOW");
        awaitPort("state", "RECOVERING");
        assertThat(port().getString("reason")).contains("still holds the clientId");
        queues.publish("SLOW", "waits");
        Files.createFile(end);
        awaitPort("committed", "3");

        change.accept(7);
        await().untilAsserted(() -> assertThat(console.run("apply SLOW")).contains("Applied"));
        assertThat(port().getInt("delivered")).isEqualTo(3);
    }

    private JSONObject port() throws IOException, InterruptedException {
        return console.json("api/ports/SLOW");
    }

    private void awaitPort(String field, String value) {
        await().untilAsserted(() -> assertThat(port().get(field)).as(field).hasToString(value));
    }

    @Override
    public void close() {
        queues.close();
    }
}
