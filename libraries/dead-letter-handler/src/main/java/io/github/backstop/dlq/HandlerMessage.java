// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import io.github.backstop.common.log.SafeText;

/** Everything the handler says, subject first. */
public enum HandlerMessage {
    /** The number is that of runmqdlq's own start message (C-38). */
    STARTED("BSTP0601I", "queue %s: the dead-letter handler begins; rules: %s (AMQ8708)"),
    ENDED("BSTP0602I", "queue %s: the dead-letter handler ends: %s; %s messages were taken away, %s tries were "
            + "refused"),
    DONE("BSTP0603I", "message %s (%s, meant for %s): rule in line %s, %s: done, to %s"),
    REFUSED("BSTP0604W", "message %s (%s, meant for %s): rule in line %s, %s: %s answered %s. The message %s. Fix that "
            + "queue, or add a later rule that forwards the message"),
    LEFT("BSTP0605I", "message %s (%s, meant for %s): %s; it stays on the queue"),
    NO_HEADER("BSTP0606W", "message %s: it does not begin with an MQDLH. No rule applies, and it stays on the queue. "
            + "Move or delete it with backstop dlq, and check whether a BOQNAME names this queue"),
    NOT_REPORTED("BSTP0608W", "history: %s The work on the queue goes on, but the messages' histories lack it. Check "
            + "BACKSTOP_URL, and either BACKSTOP_USER with BACKSTOP_PASSWORD_FILE, or BACKSTOP_TOKEN_FILE"),
    USAGE("BSTP0610E", "%s"),
    RULES_REFUSED("BSTP0611E", "rules: %s. No rule is applied. Correct the table"),
    NO_DEAD_LETTER_QUEUE("BSTP0613E", "queue manager %s: it has no dead-letter queue (DEADQ). Nothing was done. Name a "
            + "queue, or set DEADQ"),
    QUEUE_COMMAND_DONE("BSTP0607I", "queue %s: %s: %s messages"),
    MESSAGE_REFUSED("BSTP0615E", "%s. The command ends here. Fix the cause, and run it again"),
    FAILED("BSTP0614E", "queue manager %s: completion code %s, %s. Uncommitted work was rolled back. Check the "
            + "connection and the authorities with backstop doctor, and run the command again"),
    DELETED("BSTP0410I", "queue %s: message %s was deleted");

    private final String id;
    private final String text;

    HandlerMessage(String id, String text) {
        this.id = id;
        this.text = text;
    }

    /** On one line, whatever names of queues and users hold. */
    public String line(Object... values) {
        return id + ' ' + SafeText.line(String.format(text, values));
    }
}
