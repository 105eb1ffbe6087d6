// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the table of round trips leaves out: subscribers that are no target, and the operator's choice. */
@Tag("slow")
class UncertainOriginTest extends Incident {

    private static final JobRequest RESEND_ALL = request(Action.RESEND, EVERYTHING, "");

    @BeforeEach
    void defineTopic() {
        queueManager.mqsc("""
                DEFINE QMODEL(NEWS.MODEL) DEFTYPE(PERMDYN) BOTHRESH(1) BOQNAME(BOQ)
                DEFINE TOPIC(NEWS) TOPICSTR('NEWS') MDURMDL(NEWS.MODEL) MNDURMDL(NEWS.MODEL)
                """);
    }

    private void assertPortRefuses(String port, FailedMessage row, String text) {
        assertThatThrownBy(() -> jobs.resendOfPort(port, "BACKOUT", row.id(), OPERATOR))
                .hasMessageContaining(text);
    }

    @Test
    void copiesThatNameOneQueueWaitForTheOperatorWhoGivesEachPortOne() throws Exception {
        ListenerPortMXBean refunds = startedPort("REFUNDS", 5);
        ListenerPortMXBean returns = startedPort("RETURNS", 5);
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOQNAME(SHARED)");
        stoppedPort("ORDERS");
        for (String queue : List.of("REFUNDS", "RETURNS")) {
            sender.putCopy(queue, Sender.jms("REFUNDS", "", "one"));
            sender.putCopy(queue, Sender.jms("REFUNDS", "", "two"));
        }
        awaitDepth("SHARED", 4);
        await().until(() -> refunds.getActiveSessions() + returns.getActiveSessions() == 0);
        fixed = true;

        assertThatThrownBy(() -> run(RESEND_ALL)).isInstanceOf(PortRefusedException.class)
                .hasMessageEndingWith("Possible origins: LP.REFUNDS (REFUNDS), LP.RETURNS (RETURNS).");
        assertThatThrownBy(() -> jobs.start(RESEND_ALL, new Requester("of one port", true, false)))
                .hasMessageNotContaining("LP.");
        assertThatThrownBy(() -> run(resendTo("TYPO", EVERYTHING))).hasMessageContaining("Port TYPO cannot take 4");
        assertThat(run(resendTo("LP.ORDERS", EVERYTHING)).refused()).isEqualTo(4);
        assertThat(run(request(Action.RESEND, EVERYTHING, "ORDERS")).note()).contains("not from LP.ORDERS");

        assertThat(run(resendTo("LP.REFUNDS", EVERYTHING)).note()).contains("another copy of it goes to LP.REFUNDS");
        await().until(() -> refunds.getCommitted() == 2);
        messages.forgetCauses();
        assertThatThrownBy(() -> run(RESEND_ALL)).hasMessageContaining("The origin of 2");
        assertThat(run(resendTo("LP.RETURNS", EVERYTHING)).done()).isEqualTo(2);

        await().until(() -> returns.getCommitted() == 2);
        assertThat(processed.subList(0, 2)).containsExactlyInAnyOrder("one", "two");
    }

    @Test
    void aSubscriberWhoseBackoutQueueIsUnknownIsACandidateOnlyForAPublication() throws Exception {
        stoppedPort("ORDERS");
        queueManager.mqsc("DEFINE SUB(FEED) TOPICSTR('NEWS') DEST(BOQ)");
        sender.put("BOQ", Sender.jms("ORDERS", "", "order"));
        sender.publish("NEWS", Sender.text("news"));
        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::origin).containsExactly("ORDERS", "");

        activate("NEWS", spec -> {
            subscribe(spec, "NEWS", "news");
            spec.setInitialState("STOPPED");
        });

        List<FailedMessage> rows = list(MessageQuery.ALL);
        assertThat(rows).extracting(FailedMessage::origin).containsExactly("ORDERS", "");
        assertThatThrownBy(() -> run(RESEND_ALL)).hasMessageContaining("LP.NEWS (topic NEWS), LP.ORDERS (ORDERS)");
        assertThatThrownBy(() -> run(resendTo("LP.NEWS", EVERYTHING))).hasMessageContaining("cannot take 2");
        assertPortRefuses("LP.ORDERS", rows.get(1), "LP.NEWS");
        assertPortRefuses("LP.ORDERS", rows.get(0), "only its jms.Dst names ORDERS");
        run(resendTo("LP.ORDERS", ids(rows.subList(0, 1))));
        assertThat(bodies("ORDERS")).containsExactly("order");
    }

    @Test
    void thePublicationOfANonDurableSubscriberStays() throws Exception {
        stoppedPort("ORDERS");
        activate("NEWS", spec -> {
            subscribe(spec, "NEWS", null);
            spec.setSubscriptionDurability("NonDurable");
            spec.setMaximumRetries("5");
        });
        Ports.awaitState("LP.NEWS", "STARTED");
        sender.publish("NEWS", Sender.text("news"));
        awaitDepth("BOQ", 1);

        assertThat(run(RESEND_ALL).note()).contains("belongs to port LP.NEWS");
        assertThat(run(request(Action.RESEND, EVERYTHING, "ORDERS")).refused()).isOne();
        assertPortRefuses("LP.ORDERS", list(MessageQuery.ALL).get(0), "it came from LP.NEWS");
        assertThat(depth("BOQ")).isOne();
    }

    @Test
    void aFailureOnAPortThatIsGoneLeavesNoTarget() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.text("news"));
        FailedMessage row = list(MessageQuery.ALL).get(0);
        new JournalEntries(MBEANS, Clock.systemUTC()).failed("LP.GONE", "NEWS/#",
                contents.read(row.id(), 0, VIEWER).journalKey(), 1, new FailureCause("a.Refused", "", ""));
        journal.flush();
        messages.forgetCauses();

        assertThatThrownBy(() -> run(RESEND_ALL)).hasMessageContaining("Possible origins: NEWS/#.");
        assertPortRefuses("LP.ORDERS", row, "NEWS/#");
    }
}
