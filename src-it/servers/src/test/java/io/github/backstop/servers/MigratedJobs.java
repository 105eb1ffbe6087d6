// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;

/** A delete and an unfinished move on a server that the last release's script has set up for a {@link MigratedShop}. */
final class MigratedJobs {
    private static final String BACKOUT = "SHOP.PAYMENTS.BOQ";
    private static final String TRASH = "SHOP.PAYMENTS.TRASH";
    private static final String DELETED = "9";

    private final Installation shop;
    private final ConsoleAccess console;
    private final String deletedId;
    private final String delete;
    private final UnfinishedJob move;

    MigratedJobs(Installation shop, int httpPort) throws InterruptedException {
        this.shop = shop;
        console = shop.console(httpPort);
        shop.set("BACKSTOP_URL", "http://127.0.0.1:" + httpPort + "/backstop");
        shop.queues().send(BACKOUT, List.of(DELETED));
        deletedId = shop.queues().id(BACKOUT, DELETED);
        await().untilAsserted(() -> assertThat(console.run("failed-messages --json")).contains(deletedId));
        delete = console.deleteFailed(deletedId);
        move = new UnfinishedJob(shop, console, BACKOUT, "");
    }

    /** Resumes the move, undoes the delete, and lets the bean have the restored message. */
    void finish() throws InterruptedException {
        move.resume(console);

        assertThat(shop.queues().texts(TRASH)).containsExactly(DELETED);
        console.run("job-undo " + delete);
        assertThat(shop.queues().texts(BACKOUT)).containsExactly(DELETED);
        assertThat(shop.queues().depth(TRASH)).isZero();

        await().untilAsserted(() -> assertThat(console.run("failed-messages --json")).contains(deletedId));
        console.run("resend-failed --origin PaymentPort " + deletedId);
        await().untilAsserted(() ->
                assertThat(shop.database().query("select body from payment")).containsOnlyOnce(DELETED));
    }
}
