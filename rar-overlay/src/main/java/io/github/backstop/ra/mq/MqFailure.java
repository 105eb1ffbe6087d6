// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.MQConstants;
import io.github.backstop.common.log.Sentences;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.connector.ConnectFailure;
import io.github.backstop.connector.LinkedCauses;
import io.github.backstop.connector.move.Mover;
import io.github.backstop.port.failure.FailureCause;
import jakarta.jms.JMSException;
import java.io.EOFException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/** What an exception of the IBM client means for a listener port. */
public record MqFailure(Kind kind, int reason, String text) {
    // the connection or the queue manager is gone, or going
    private static final Set<Integer> CONNECTION = Set.of(2009, 2018, 2059, 2161, 2162, 2195, 2202, 2203, 2223, 2273,
            2278, 2537, 2538, 2539);
    /** The queue manager is a standby, has no room for one more connection, or the client's reconnection failed. */
    private static final Set<Integer> NO_CONNECTION_NOW = Set.of(MQConstants.MQRC_STANDBY_Q_MGR,
            MQConstants.MQRC_MAX_CONNS_LIMIT_REACHED, MQConstants.MQRC_RECONNECT_FAILED,
            MQConstants.MQRC_RECONNECT_TIMED_OUT, MQConstants.MQRC_RECONNECT_QMID_MISMATCH,
            MQConstants.MQRC_CALL_INTERRUPTED);
    /** The queue manager is short of storage or log space, or on z/OS of its coupling facility or Db2. */
    private static final Set<Integer> SHORTAGE = Set.of(MQConstants.MQRC_BACKED_OUT,
            MQConstants.MQRC_STORAGE_NOT_AVAILABLE, MQConstants.MQRC_RESOURCE_PROBLEM,
            MQConstants.MQRC_STORAGE_MEDIUM_FULL, MQConstants.MQRC_CF_NOT_AVAILABLE, MQConstants.MQRC_CF_STRUC_IN_USE,
            MQConstants.MQRC_CF_STRUC_FAILED, MQConstants.MQRC_DB2_NOT_AVAILABLE);
    /** MQRC_GET_INHIBITED: the queue, not the connection. */
    public static final int GET_INHIBITED = 2016;
    /** MQRC_OPERATION_NOT_ALLOWED. */
    public static final int OPERATION_NOT_ALLOWED = 2534;
    /** The queue manager does not tell a client which of these made it refuse a login. */
    public static final String LOGIN_ADVICE = "check the user, the password or token, the CHLAUTH rules, and CONNECT "
            + "and INQ authority on the queue manager";
    private static final int NO_MSG_AVAILABLE = 2033;
    /** The connection consumer found a message, but the session's get did not (B10). */
    private static final String MESSAGE_GONE = "JMSCC0108";
    /**
     * The client tried to move a message, and could not: no dead-letter queue is named; the put on it failed; neither
     * backout queue nor dead-letter queue took it.
     */
    private static final Set<String> NOT_MOVED = Set.of("JMSWMQ0032", "JMSWMQ1079", "JMSWMQ1080");
    /** With these the JMS client reports a 2035 for a new connection or session. */
    private static final Set<String> NOT_CONNECTED = Set.of("JMSWMQ2013", "JMSWMQ0018");

    /** What to do. */
    public enum Kind {
        /** Connect again: the connection broke, or the queue lets nobody get for the moment (2016, C21). */
        CONNECTION_LOST,
        /** Nothing happened to the consumer. */
        HARMLESS,
        /** The consumer does not go on: a message can be put nowhere (B17, B18). */
        NO_PLACE_FOR_MESSAGE,
        /** The consumer does not go on, for another reason. */
        CONSUMER_FAILED
    }

    public static MqFailure of(Throwable thrown) {
        int reason = 0;
        boolean socketFailed = false;
        Set<String> codes = new HashSet<>();
        for (Throwable cause : LinkedCauses.chain(thrown)) {
            if (cause instanceof MQException mq && mq.getReason() != 0) {
                reason = mq.getReason();
            }
            if (cause instanceof JMSException jms && jms.getErrorCode() != null) {
                codes.add(jms.getErrorCode());
            }
            socketFailed |= cause instanceof EOFException || cause instanceof SocketException
                    || cause instanceof SocketTimeoutException;
        }
        // a refused certificate or cipher has the same reason, but another cause
        boolean handshakeCut = socketFailed && reason == MQConstants.MQRC_JSSE_ERROR;
        return new MqFailure(handshakeCut ? Kind.CONNECTION_LOST : kind(reason, codes), reason,
                words(thrown, reason) + remedy(reason));
    }

    /** Returns whether a login was refused. A refused open has the same reason code. */
    public static boolean isRefusedLogin(Throwable thrown) {
        return of(thrown).reason == MQConstants.MQRC_NOT_AUTHORIZED && LinkedCauses.chain(thrown).stream()
                .anyMatch(cause -> cause instanceof ConnectFailure || (cause instanceof JMSException jms
                        && jms.getErrorCode() != null && NOT_CONNECTED.contains(jms.getErrorCode())));
    }

    /** As {@link #named}, followed by the {@link #loginAdvice}. */
    public static Sentence advised(Throwable thrown) {
        return named(thrown).between("", loginAdvice(thrown));
    }

    /** As {@link #sentence}, for a failed inquiry: where there is a reason code, class and frame would add nothing. */
    public static Sentence named(Throwable thrown) {
        int reason = of(thrown).reason;
        if (reason == 0) {
            return sentence(thrown);
        }
        String words = words(thrown, reason);
        String plain = LinkedCauses.chain(thrown).stream().filter(ConnectFailure.class::isInstance).findFirst()
                .map(own -> ((ConnectFailure) own).sentence().plain() + " (" + describe(reason) + ")")
                .orElse(describe(reason));
        return words.equals(plain) ? Sentence.of(plain + remedy(reason)) : quoting(thrown, reason, plain);
    }

    /** Returns the text, with the client's words in a field of their own. */
    public static Sentence sentence(Throwable thrown) {
        int reason = of(thrown).reason;
        String outline = FailureCause.of(thrown).outline();
        return quoting(thrown, reason, reason == 0 ? outline : describe(reason) + " (" + outline + ")");
    }

    private static Sentence quoting(Throwable thrown, int reason, String plain) {
        String words = words(thrown, reason);
        return Sentence.ofFailure(words, thrown.getClass().getName() + ": " + words, plain).between("", remedy(reason));
    }

    private static String words(Throwable thrown, int reason) {
        return LinkedCauses.appendTo(text(thrown, reason), thrown);
    }

    /** Returns what follows the text of a refused login, whose own words do not mention a password; or nothing. */
    public static String loginAdvice(Throwable thrown) {
        if (!isRefusedLogin(thrown)) {
            return "";
        }
        // the connector's own failures have said it already
        boolean said = LinkedCauses.chain(thrown).stream().anyMatch(ConnectFailure.class::isInstance);
        return (said ? ". " : ". The queue manager refused the login. ") + Sentences.capital(LOGIN_ADVICE);
    }

    /** Returns whether the same call may succeed later on a new connection, with nothing repaired by hand. */
    public boolean isPassing() {
        return kind == Kind.CONNECTION_LOST
                || (kind == Kind.CONSUMER_FAILED && (isStaleHandle() || SHORTAGE.contains(reason)));
    }

    /** Returns whether the channel or the queue manager has no room for one more connection. */
    public boolean isChannelFull() {
        return reason == MQConstants.MQRC_CHANNEL_NOT_AVAILABLE || reason == MQConstants.MQRC_MAX_CONNS_LIMIT_REACHED;
    }

    /** Returns whether another consumer has the queue to itself, or is in the way of one that wants it so. */
    public boolean isQueueInUse() {
        return reason == MQConstants.MQRC_OBJECT_IN_USE;
    }

    /** Returns whether the queue was redefined or deleted since it was opened. Opening it again may succeed. */
    public boolean isStaleHandle() {
        return Mover.isStaleHandle(reason);
    }

    private static String remedy(int reason) {
        return switch (reason) {
            case MQConstants.MQRC_MSG_TOO_BIG_FOR_CHANNEL, MQConstants.MQRC_DATA_LENGTH_ERROR ->
                ". Raise MAXMSGL of the channel, in the CCDT too if there is one";
            case MQConstants.MQRC_CHANNEL_NOT_AVAILABLE -> ". A channel instance was refused: the channel is stopped, "
                    + "or has reached MAXINST, MAXINSTC or the queue manager's MaxChannels";
            case MQConstants.MQRC_TARGET_CCSID_ERROR, MQConstants.MQRC_NOT_CONVERTED ->
                ". Check that the queue manager can convert the message to receiveCCSID";
            default -> "";
        };
    }

    private static String text(Throwable thrown, int reason) {
        if (reason == 0) {
            return first(thrown);
        }
        // the base classes' own message has the number and nothing else
        return thrown instanceof MQException && !(thrown instanceof ConnectFailure) ? describe(reason)
                : first(thrown) + " (" + describe(reason) + ")";
    }

    /** {@code MQRC_Q_FULL 2053}. */
    public static String describe(int reason) {
        return MQConstants.lookupReasonCode(reason) + ' ' + reason;
    }

    private static Kind kind(int reason, Set<String> codes) {
        if (CONNECTION.contains(reason) || NO_CONNECTION_NOW.contains(reason) || reason == GET_INHIBITED) {
            return Kind.CONNECTION_LOST;
        }
        if (codes.contains(MESSAGE_GONE) || reason == NO_MSG_AVAILABLE) {
            return Kind.HARMLESS;
        }
        return Collections.disjoint(codes, NOT_MOVED) ? Kind.CONSUMER_FAILED : Kind.NO_PLACE_FOR_MESSAGE;
    }

    /** The client's messages go on for a page; the first line says what happened. */
    private static String first(Throwable thrown) {
        // the message of a LinkageError is only the name of a class or member
        String message = thrown instanceof LinkageError ? thrown.toString() : thrown.getMessage();
        if (message == null) {
            return thrown.getClass().getName();
        }
        return message.lines().findFirst().orElse("").strip();
    }
}
