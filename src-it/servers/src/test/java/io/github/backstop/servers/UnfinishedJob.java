// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.json.JSONObject;

/** A move that the last release begins so slowly that the upgrade interrupts it after its first message. */
final class UnfinishedJob {
    private static final String TARGET = "PARKED";
    private static final List<String> TEXTS = List.of("parked first", "parked second");

    private final Installation shop;
    private final String backout;
    private final String id;

    /** @param scope {@code --fleet} if the port runs on another server than the console, or else empty */
    UnfinishedJob(Installation shop, ConsoleAccess console, String backout, String scope) {
        this.shop = shop;
        this.backout = backout;
        ClientQueues queues = shop.queues();
        queues.mqsc("""
                DEFINE QLOCAL(PARKED)
                SET AUTHREC PROFILE('PARKED') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(INQ,PUT,PASSALL)
                """);
        queues.send(backout, TEXTS);
        List<String> ids = TEXTS.stream().map(text -> queues.id(backout, text)).toList();
        await().untilAsserted(() -> assertThat(console.run("failed-messages --json " + scope)).contains(ids));
        id = new JSONObject(shop.run("bin/backstop move-failed --json --no-wait --per-second 0.001 --target " + TARGET
                + " " + scope + " " + String.join(" ", ids) + " 2>/dev/null")).getString("id");
        await().until(() -> state(console).getInt("done") == 1);
    }

    void resume(ConsoleAccess console) throws InterruptedException {
        await().untilAsserted(() -> assertThat(state(console).toMap()).containsEntry("state", "INTERRUPTED")
                .containsEntry("done", 1));
        assertThat(shop.queues().texts(TARGET)).containsExactly(TEXTS.get(0));

        console.run("job-resume " + id);

        assertThat(state(console).toMap()).containsEntry("state", "DONE").containsEntry("done", TEXTS.size());
        assertThat(shop.queues().texts(TARGET)).isEqualTo(TEXTS);
        assertThat(shop.queues().texts(backout)).doesNotContainAnyElementsOf(TEXTS);
    }

    /** The command exits with 1 for a job that has ended early. */
    private JSONObject state(ConsoleAccess console) throws InterruptedException {
        ConsoleAccess.Result result = console.attempt("job --json " + id);
        assertThat(result.out()).as(result.err()).startsWith("{");
        return new JSONObject(result.out());
    }
}
