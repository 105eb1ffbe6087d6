// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import io.github.backstop.connector.ConnectFailure;
import io.github.backstop.connector.LinkedCauses;
import io.github.backstop.formats.Feedback;
import io.github.backstop.formats.ReasonCode;
import java.util.Map;
import java.util.Optional;

/**
 * Reason codes in words: why a message is on a dead-letter queue, and what helps. An MQDLH may hold an MQFB_* (C-8).
 */
public final class Reasons {
    private static final String WAS_FULL = " was full. Check that its consumers are running, or raise MAXDEPTH";
    private static final Map<Integer, String> WORDS = Map.ofEntries(
            Map.entry(2001, "the alias points to an object that is not a valid target. Correct its TARGET"),
            Map.entry(2016, "gets from the queue are disabled. ALTER it to GET(ENABLED)"),
            Map.entry(2030, "the message is too long for the queue. Raise the queue's MAXMSGL"),
            Map.entry(2031, "the message is too long for the queue manager. Raise the queue manager's MAXMSGL"),
            Map.entry(2035, "the user is not authorized to put to the queue. Grant PUT authority, or change the user"),
            Map.entry(2048, "the queue does not accept persistent messages. It may be a temporary queue"),
            Map.entry(2049, "the message's priority is above the queue manager's maximum"),
            Map.entry(2050, "the message's priority is invalid"),
            Map.entry(2051, "puts to the queue are disabled. ALTER it to PUT(ENABLED)"),
            Map.entry(2052, "the queue was deleted"),
            Map.entry(2053, "the queue" + WAS_FULL),
            Map.entry(2056, "there was no disk space left for the queue"),
            Map.entry(2057, "the queue's type does not allow this put"),
            Map.entry(2058, "the queue manager name is invalid or unknown"),
            Map.entry(2071, "the queue manager ran out of memory"),
            Map.entry(2082, "the alias points to a queue that does not exist. Define the queue, or correct the alias"),
            Map.entry(2085, "the queue does not exist. Define it, or correct the name in the sender"),
            Map.entry(2086, "the target queue manager is unknown. Define a route to it, or correct the sender"),
            Map.entry(2087, "there is no route to the remote queue manager. Define a transmission queue with its name"),
            Map.entry(2091, "the transmission queue is not a local queue"),
            Map.entry(2092, "the transmission queue does not have USAGE(XMITQ)"),
            Map.entry(2101, "the queue is damaged"),
            Map.entry(2110, "the data could not be converted: its format is unknown, or the data does not match it"),
            Map.entry(2111, "the data could not be converted: the message's CCSID is not supported"),
            Map.entry(2115, "the data could not be converted: the requested CCSID is not supported"),
            Map.entry(2119, "the data could not be converted"),
            Map.entry(2120, "the message was too long after conversion"),
            Map.entry(2141, "the message's dead-letter header (MQDLH) is invalid"),
            Map.entry(2142, "one of the message's headers is invalid"),
            Map.entry(2184, "the remote queue name is invalid. Check RNAME in the remote queue definition"),
            Map.entry(2196, "the transmission queue does not exist. Define it, or correct the remote queue's XMITQ"),
            Map.entry(2218, "the message is too long for the channel. Raise the channel's MAXMSGL"),
            Map.entry(2334, "the message's MQRFH or MQRFH2 header is invalid"),
            Map.entry(2362, "the message reached its queue's BOTHRESH, and no backout queue could take it"),
            Map.entry(258, "the message expired"),
            Map.entry(265, "the application could not be started"),
            Map.entry(266, "the trigger monitor received an invalid trigger message"),
            Map.entry(267, "the trigger monitor cannot start this type of application"),
            Map.entry(268, "a channel's message exit stopped the message"),
            Map.entry(271, "a message on a transmission queue had no valid transmission header (MQXQH)"),
            Map.entry(279, "a publish/subscribe exit stopped the message"),
            Map.entry(65536, "an operator, a listener port or another application moved the message here"));

    private Reasons() {
    }

    /** {@code MQRC_Q_FULL 2053}. */
    public static String describe(int reason) {
        return name(reason) + ' ' + reason;
    }

    /** Returns the reason code of a failed call, and its cause if the connector or IBM's client has named one. */
    public static String explain(MQException failure) {
        String reason = describe(failure.getReason());
        return failure instanceof ConnectFailure ? reason + ": " + failure.getMessage()
                : LinkedCauses.appendTo(reason, failure);
    }

    /** As {@link #explain} without the client's words, for an answer that a viewer can get. */
    public static String plain(MQException failure) {
        String reason = describe(failure.getReason());
        return failure instanceof ConnectFailure own ? reason + ": " + own.sentence().plain() : reason;
    }

    /** As {@link #explain}, for a command. It adds what to check after a 2035, which has several causes. */
    public static String advise(MQException failure) {
        if (failure.getReason() != ReasonCode.NOT_AUTHORIZED.number()) {
            return explain(failure);
        }
        return explain(failure) + (failure instanceof ConnectFailure
                ? ". Check the user, the password, the channel rules and CONNECT authority"
                : ": the login was accepted, but the user lacks an authority. Run backstop doctor, which prints the "
                        + "grants");
    }

    /** MQ's name of a reason code or a feedback. */
    public static String name(int reason) {
        return ReasonCode.of(reason).map(ReasonCode::mqName)
                .or(() -> ClientConstants.reasonName(reason)).orElseGet(() -> Feedback.nameOf(reason));
    }

    /** Names a full queue. Wrong names can be countless, and each text is a cause of its own in the console. */
    public static String inWords(int reason, String queue) {
        return reason == ReasonCode.Q_FULL.number() && !queue.isEmpty() ? "queue " + queue + WAS_FULL : inWords(reason);
    }

    /** A sentence; where there is none for it, the name. */
    public static String inWords(int reason) {
        return Optional.ofNullable(WORDS.get(reason)).orElseGet(() -> name(reason));
    }
}
