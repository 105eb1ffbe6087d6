// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.ra.server.Ports;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two deployments of one port, one after the other, stand for two servers that share the journal. */
@Tag("console")
class SubscriptionPerServerTest extends Incident {

    private static final String PORT = "LP.NEWS";
    private static final JobRequest RESEND_ALL = request(Action.RESEND, EVERYTHING, "");

    private String north;

    @BeforeEach
    void failInTheNorth() throws Exception {
        queueManager.mqsc("""
                DEFINE QMODEL(NEWS.MODEL) DEFTYPE(PERMDYN) BOTHRESH(1) BOQNAME(BOQ)
                DEFINE TOPIC(NEWS) TOPICSTR('NEWS') MDURMDL(NEWS.MODEL)
                """);
        north = deploy("north");
        sender.publish("NEWS", Sender.text("news"));
        awaitDepth("BOQ", 1);
        undeploy("NEWS");
        fixed = true;
    }

    /** Returns the subscription's queue. */
    private String deploy(String clientId) throws Exception {
        activate("NEWS", spec -> {
            subscribe(spec, "NEWS", "news");
            spec.setClientId(clientId);
            spec.setMaximumRetries("5");
        });
        Ports.awaitState(PORT, "STARTED");
        return new PortDirectory(MBEANS).route(PORT).input();
    }

    private void resendThroughPort() {
        jobs.resendOfPort(PORT, "BACKOUT", list(MessageQuery.ALL).get(0).id(), OPERATOR);
    }

    @Test
    void aJobReturnsAPublicationToTheSubscriptionOnWhichItFailed() throws Exception {
        deploy("south");

        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::port).containsExactly(PORT);
        assertThat(journal.history(HistoryQuery.latest(100)).stream().flatMap(entry -> entry.failure().stream()))
                .as("the released field keeps the topic").map(one -> List.of(one.queue(), one.subscriptionQueue()))
                .containsOnly(List.of("NEWS", north));
        assertThat(run(RESEND_ALL).done()).isOne();

        assertThat(depth(north)).isOne();
        assertThat(processed).isEmpty();
    }

    @Test
    void aPortRefusesAnotherSubscriptionsPublicationAndNamesTheWayOut() throws Exception {
        deploy("south");

        assertThatThrownBy(this::resendThroughPort).hasMessageContaining("move BOQ " + north);
        assertThat(depth("BOQ")).isOne();
    }

    @Test
    void anyServerOfOneSubscriptionTakesItBack() throws Exception {
        deploy("north");

        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::resendTarget).containsExactly(north);
        resendThroughPort();

        await().until(() -> processed.equals(List.of("news")));
    }

    @Test
    void theOperatorChoosesIfCopiesFailedOnBoth() throws Exception {
        String south = deploy("south");
        MessageKey key = contents.read(list(MessageQuery.ALL).get(0).id(), 0, VIEWER).journalKey();
        for (String queue : List.of(north, south)) {
            new JournalEntries(MBEANS, Clock.systemUTC()).failed(PORT, queue, key, 1, new FailureCause("a.No", "", ""));
        }
        journal.flush();
        messages.forgetCauses();

        assertThatThrownBy(() -> run(RESEND_ALL)).hasMessageContainingAll(PORT, north);
        run(request(Action.RESEND, EVERYTHING, north));

        assertThat(depth(north)).isOne();
    }

    @Test
    void theOperatorChoosesIfTheSubscriptionIsGone() throws Exception {
        queueManager.mqsc("DELETE SUB('JMS:QM1:north:news')");
        deploy("south");

        assertThatThrownBy(() -> run(RESEND_ALL)).hasMessageContainingAll(PORT, north);
        run(resendTo(PORT, EVERYTHING));

        await().until(() -> processed.equals(List.of("news")));
    }
}
