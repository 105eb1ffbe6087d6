// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.dlq.management.DeadLetterQueueMXBean;
import io.github.backstop.dlq.management.OpenDeadLetter;
import io.github.backstop.dlq.management.OpenRedrive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A dead-letter queue with one message, in an MBean server of the test's own. */
public final class FakeDeadLetters implements DeadLetterQueueMXBean {

    public final List<String> asked = new ArrayList<>();
    private final Map<String, String> texts = new HashMap<>(Map.of("MessageId", "ID:4711", "Reason",
            "MQRC_Q_FULL 2053", "ReasonInWords", "the queue was full", "Destination", "ORDERS", "DestinationManager",
            "QM1", "PutTime", "2026-01-02T03:04:05Z", "PutBy", "QM1", "Format", "MQSTR", "State", "RUNNING",
            "LastRefusal", "queue ORDERS: MQRC_Q_FULL 2053"));
    private int count = 1;
    public RuntimeException refusal;
    public boolean due = true;

    public FakeDeadLetters in(MBeanServer server, String port) throws Exception {
        server.registerMBean(new StandardMBean(this, DeadLetterQueueMXBean.class, true), new ObjectName(
                "io.github.backstop:type=DeadLetterQueue,name=" + ObjectName.quote(port)));
        return this;
    }

    public FakeDeadLetters with(String field, String value) {
        texts.put(field, value);
        return this;
    }

    @Override
    public boolean isScheduleDue() {
        return due;
    }

    @Override
    public OpenDeadLetter[] browseAll(int most) {
        return browse("", most);
    }

    @Override
    public OpenDeadLetter[] browse(String filter, int most) {
        asked.add("browse " + filter + ' ' + most);
        if (refusal != null) {
            throw refusal;
        }
        OpenDeadLetter[] letters = new OpenDeadLetter[Math.min(count, most)];
        for (int i = 0; i < letters.length; i++) {
            letters[i] = new OpenDeadLetter(texts.get("MessageId"), texts.get("Reason"), texts.get("ReasonInWords"),
                    count > 1 ? "ORDERS." + i % 12 : texts.get("Destination"), texts.get("DestinationManager"),
                    texts.get("PutTime"), texts.get("PutBy"), texts.get("Format"), 12, true, 0);
        }
        return letters;
    }

    /** So many of them, each for a queue and a reason of its own. */
    public FakeDeadLetters many(int count) {
        this.count = count;
        return this;
    }

    @Override
    public String show(String messageId, int body) {
        asked.add("show " + messageId + ' ' + body);
        return "message " + messageId + "\n  MQMD.Format: MQFMT_DEAD_LETTER_HEADER\n  MQMD.ReplyToQ: \n"
                + "  MQDLH.Reason: MQRC_Q_FULL 2053, the queue was full\n  MQRFH2.usr.shop: <b>: north\n"
                + "  body: 2 bytes, MQFMT_STRING, CCSID 1208\n" + (body == 0 ? "" : "  00000000  3c 3e   <>\n");
    }

    @Override
    public String redrive(String filter, String messageId, int most, double perSecond, boolean dryRun,
            String operator) {
        asked.add("redrive " + filter + ',' + messageId + ',' + most + ',' + perSecond + ',' + dryRun + ','
                + operator);
        if (refusal != null) {
            throw refusal;
        }
        return "1 of 1 messages were sent back";
    }

    @Override
    public void noteRedriven(String queue, List<String> messageIds, String operator) {
        throw new UnsupportedOperationException("no job can redrive its letters");
    }

    @Override
    public String handle(String rules, String operator) {
        throw new UnsupportedOperationException("the console passes no rules");
    }

    @Override
    public OpenRedrive getRedrive() {
        return new OpenRedrive(texts.get("State"), 5, 4, 2, 1, texts.get("LastRefusal"));
    }

    @Override
    public String cancelRedrive(String operator) {
        asked.add("cancel " + operator);
        return "it ends";
    }

    @Override
    public String workOn(String verb, String queue, String target, String messageId, int most, int body, String input,
            String operator) {
        asked.add(String.join(",", verb, queue, target, messageId, "" + most, "" + body, input));
        if (refusal != null) {
            throw refusal;
        }
        return "x".repeat(5000);
    }

    @Override
    public String handleScheduled(String operator) {
        asked.add("scheduled " + operator);
        if (refusal != null) {
            throw refusal;
        }
        return "";
    }
}
