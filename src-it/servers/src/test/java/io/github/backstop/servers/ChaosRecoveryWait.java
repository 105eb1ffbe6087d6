// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ProductionPayara.Kind;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Plays {@link ChaosFault.Kind#LONG_RECOVERY_WAIT}, and has the second database for it. */
final class ChaosRecoveryWait implements AutoCloseable {
    private final ChaosDatabase audit;
    private final List<String> audited = new ArrayList<>();
    private int bookedMeanwhile;

    ChaosRecoveryWait(DatabaseProduct product) throws IOException, SQLException {
        audit = new ChaosDatabase(product);
    }

    int port() {
        return audit.port();
    }

    void play(ChaosRun run, int number) throws Exception {
        ChaosServer server = run.server();
        useBothDatabases(run, number);
        run.holdCommits(number);
        server.kill();
        run.network().cut();
        run.databaseNetwork().cut();
        audit.stop("fast");

        restartUntilItWaits(server);
        int before = run.queueManager().texts("REPLIES").size();
        Duration time = (server instanceof ChaosOnPayara7 ? Kind.MICRO_7 : Kind.SERVER).pastItsLimit();
        await().pollInSameThread().pollInterval(Duration.ofSeconds(1)).during(time).atMost(time.multipliedBy(3))
                .untilAsserted(() -> run.ledger().feed(number));
        server.endBy(server::stop);
        bookedMeanwhile += run.queueManager().texts("REPLIES").size() - before;
        restartUntilItWaits(server);
        audit.start();
    }

    /** Recovery waits only for a database that was in use. */
    private void useBothDatabases(ChaosRun run, int number) throws Exception {
        String input;
        do {
            input = run.ledger().send(run.inputs().get(0), number, "-audited");
        } while (input.endsWith("poison"));
        audited.add(input);
        await().until(() -> audit.rows().containsAll(audited) && audit.inDoubt().isEmpty());
    }

    private static void restartUntilItWaits(ChaosServer server) {
        server.restart();
        server.process.awaitOutput("BSTP2816W");
    }

    /** Call it after the ledger's check, which shows the harm. */
    void check() throws SQLException {
        assertThat(audit.rows()).isEqualTo(audited);
        assertThat(bookedMeanwhile).as("inputs that committed while recovery waited").isZero();
    }

    @Override
    public void close() throws IOException, SQLException {
        audit.close();
    }
}
