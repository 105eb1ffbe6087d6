// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import io.github.backstop.demo.ports.DeadLettersByJmx;
import io.github.backstop.demo.ports.DeadLettersByJmx.Letter;
import io.github.backstop.demo.queues.Branch;
import io.github.backstop.demo.queues.QueuedText;
import java.util.List;

/** A channel brings messages for a queue that takes none: PUT(DISABLED). */
final class DeadLetterSentBack implements Story {

    private static final String FILTER = "DESTQ(RETURNS) REASON(MQRC_PUT_INHIBITED)";

    @Override
    public String title() {
        return "Read a dead letter, fix its cause and resend it (channel, PUT(DISABLED), DEADQ)";
    }

    @Override
    public String expectation() {
        return "the channel dead-letters both messages, with their destination and the reason; a resend fails while "
                + "puts are disabled; once they are enabled, the bean receives both messages";
    }

    @Override
    public void play(Stage stage) {
        DeadLettersByJmx letters = new DeadLettersByJmx("LP.RETURNS");
        int others = letters.browse("").size();
        try (Branch branch = stage.queues().branch("BRANCH")) {
            stage.tell("IBM MQ client", "puts \"return 17\" and \"return 18\" at queue manager BRANCH, for RETURNS at "
                    + "DEMO");
            branch.send("RETURNS", "return 17");
            branch.send("RETURNS", "return 18");
            Stage.await(() -> letters.browse(FILTER).size() == 2);
        }
        List<Letter> dead = letters.browse(FILTER);
        explain(stage, dead.get(0));
        stage.tell("", "(the second message has the same reason)");
        stage.compare("why they are there", "[RETURNS at DEMO: MQRC_PUT_INHIBITED 2051]",
                () -> dead.stream().map(DeadLetterSentBack::why).distinct().toList());
        stage.compare("on DEAD.LETTERS for RETURNS", "[\"return 17\" BackoutCount 0, dead-letter reason 2051, "
                + "\"return 18\" BackoutCount 0, dead-letter reason 2051]", () -> onDeadLetters(stage));

        String refused = letters.retry(dead.get(0).messageId());
        stage.tell("operator", "resends \"return 17\" to its original queue: " + refused);
        stage.compare("a resend before the fix", "it stays: queue RETURNS at DEMO: MQRC_PUT_INHIBITED 2051",
                () -> refused);

        stage.tell("operator", "ALTER QLOCAL(RETURNS) PUT(ENABLED)");
        stage.queues().mqsc("ALTER QLOCAL(RETURNS) PUT(ENABLED)");
        String dryRun = letters.retryAll(FILTER, true);
        stage.tell("operator", "dry-runs " + FILTER + ": " + dryRun);
        stage.tell("operator", "resends both to their original queue");
        letters.retryAll(FILTER, false);
        Stage.await(() -> letters.progress().startsWith("DONE")
                && stage.deliveries().of("ReturnBean", "return 18") == 1);

        stage.compare("a dry run", "2 of " + (others + 2) + " messages would be sent back", () -> dryRun);
        stage.compare("the resend", "DONE, 2 of 2 went back", letters::progress);
        stage.compare("received by the bean", "[return 17, return 18]",
                () -> stage.deliveries().textsOf("ReturnBean"));
        stage.compare("other dead letters, which did not match", others, () -> letters.browse("").size());
    }

    private static String why(Letter letter) {
        return letter.queue() + " at " + letter.queueManager() + ": " + letter.reason();
    }

    private static List<QueuedText> onDeadLetters(Stage stage) {
        return stage.queues().browse("DEAD.LETTERS").stream().filter(one -> one.deadLetterReason() == 2051).toList();
    }

    private static void explain(Stage stage, Letter letter) {
        stage.tell("dead letter", onDeadLetters(stage).get(0).text() + ", " + letter.format() + ", put there by "
                + letter.putBy());
        stage.tell("", "should have gone to " + letter.queue() + " at " + letter.queueManager());
        stage.tell("", letter.reason() + ": " + letter.inWords());
    }
}
