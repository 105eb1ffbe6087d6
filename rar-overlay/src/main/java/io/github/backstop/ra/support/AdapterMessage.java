// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.common.privacy.Privacy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Every line that the adapter logs; what a port does is logged by the port. The ids are stable: operators' rules are
 * built on them.
 */
public enum AdapterMessage {
    REFUSED("BSTP0101E", "%s: the message-driven bean is not activated: %s. It gets no messages. Fix that cause, and "
            + "deploy the application again"),
    VERSION("BSTP2900I", "Backstop %s"),
    ADAPTER_STARTED("BSTP0102I", "resource adapter started; default %s"),
    ADAPTER_STOPPED("BSTP0103I", "resource adapter stopped; %s open ports were closed"),
    ADAPTER_DEFAULT_REFUSED("BSTP0104E", "resource adapter: %s. Each port or factory that inherits the value is "
            + "refused. Correct it in the adapter's configuration"),
    MESSAGES_FORCED("BSTP0105W", "port %s: maximumMessages=%s has no effect: each message is a transaction of its own, "
            + "because %s. Set it to 1, or remove that cause"),
    NO_EFFECT("BSTP0106I", "%s: %s=%s is accepted and has no effect. %s"),
    IGNORED_ON_TOPIC("BSTP0377W", "port %s: %s has no effect, because IBM's connection consumer ignores it on a topic. "
            + "Set nonASFTimeout (with one session or a shared subscription), or subscribe a queue with DEFINE SUB"),
    RESTORED("BSTP0107I", "port %s: the server restarted the adapter without activating the bean; the port was put "
            + "back as it was"),
    NOT_RESTORED("BSTP0108E", "port %s: the server restarted the adapter without activating the bean, and the port "
            + "could not be put back: %s. No message is delivered. To fix that, %s"),
    RESTORED_ENDED("BSTP0109I", "port %s: closed, as its application has ended or the server has activated its bean "
            + "itself"),
    LEFT("BSTP0118W", "port %s: the adapter stops while the application stays. Unless BSTP0107I follows, the port "
            + "delivers nothing. In that case, once the adapter is back %s"),
    NO_THREAD("BSTP0110W", "port %s: the server had no thread for a message: %s. The message stays on the queue and is "
            + "tried again, which does not count as a failed delivery. Give the server's work manager more threads "
            + "than all ports have sessions"),
    SESSION_NOT_REPLACED("BSTP0111W", "port %s: a session could not be replaced: %s. The port reconnects. If this "
            + "repeats, check the connection, and the channel's MAXINST and MAXINSTC"),
    DELIVERY_NOT_BEGUN("BSTP0112W", "port %s: the server did not begin a delivery: %s. The message stays on the queue "
            + "and is tried again, which does not count as a failed delivery. If this repeats, search the log for "
            + "errors of the bean's pool or of transactions"),
    SESSION_FAILED("BSTP0113W", "port %s: a get failed: %s. The message stays on the queue. There is nothing to do "
            + "unless the port stops or keeps reconnecting"),
    DELIVERY_NOT_ENDED("BSTP0114E", "port %s: the server did not end the delivery of message %s: %s. The transaction "
            + "counts as rolled back. Read the transaction manager's log"),
    CLOSE_FAILED("BSTP0115W", "port %s: %s did not close cleanly: %s. The queue manager drops it when the connection "
            + "ends. There is nothing to do"),
    PROVIDER_ERROR("BSTP0116I", "port %s: the provider reported: %s"),
    NO_LISTENER_THREAD("BSTP0117W", "port %s: there was no thread for each of its %s sessions: %s. The port starts "
            + "again. Raise the limit of threads for the process, lower maximumSessions, or unset nonASFTimeout"),
    RECOVERY_RESOURCE("BSTP0120W", "transaction recovery: %s cannot be reached: %s. The server tries again. Restore "
            + "the connection, and check the recovery's user and password"),
    DELEGATE_STARTED("BSTP0140I", "wrapped adapter %s started"),
    DELEGATE_NOT_STOPPED("BSTP0141W", "wrapped adapter %s did not stop cleanly: %s. Its threads may be left. Restart "
            + "the server if they stay"),
    PUT_REFUSED("BSTP0150W", "port %s: %s was not put on queue %s: %s. Only another queue can take it now. Make room "
            + "there, allow the put, or give the user +put +passall on the queue"),
    INQUIRY_FAILED("BSTP0151W", "port %s: BOTHRESH and BOQNAME of queue %s could not be inquired: %s. Until they can, "
            + "they move no message. If the login was refused, correct it. For any other 2035, give the user +inq on "
            + "the queue, or set backoutThreshold and backoutRequeueQueue"),
    NOT_MOVED("BSTP0152W", "port %s: message %s could not be moved off its queue: %s. It stays on the queue. Fix that "
            + "cause, which backstop doctor can help to find"),
    MOVED_BY_ANOTHER("BSTP0153I", "port %s: message %s was gone before it could be moved"),
    PLACE_TAKES_NONE("BSTP0154W", "port %s: %s %s will not take messages that fail too often: %s. Such a message needs "
            + "another queue, or it can stop the port. Fix: %s"),
    NO_PLACE("BSTP0155W", "port %s: neither a backout queue nor a dead-letter queue is named. A persistent message "
            + "that fails %s will stop the port. Run ALTER QLOCAL('%s') BOQNAME(...), or ALTER QMGR DEADQ(...)"),
    QUEUE_ALTERED("BSTP0405I", "port %s: BOTHRESH or BOQNAME of queue %s has changed. The port opens its consumer "
            + "anew, so that the new values apply"),
    PLACES_NOT_CHECKED("BSTP0156I", "port %s: where messages that fail too often go was not checked, as queue %s could "
            + "not be asked: %s; if that was refused (2035), give the user +inq on it"),
    QUEUE_IN_DOUBT("BSTP0157I", "port %s: queue %s could not be identified: %s; it counts as the same as those of "
            + "other ports; give the user +inq on it and on the queue manager"),
    QUEUE_FILLS("BSTP0158W", "port %s: queue %s (%s) has %s, the oldest since %s. Nobody processes these messages. "
            + "Find the cause in the console, and then resend or delete them (warned from queueWatchDepth=%s, or after "
            + "queueWatchAge=%s s)"),
    QUEUES_NOT_WATCHED("BSTP0159W", "port %s: not all of its queues can be watched: %s. You get no warning when those "
            + "fill. Fix that cause, or to stop watching, set queueWatchInterval=0"),
    PROVIDER_LIMIT("BSTP0162W", "port %s: the provider itself takes a message away after delivery %s (%s), and %s. To "
            + "avoid that, set %s"),
    CLUSTER_JOINED("BSTP0170I", "port %s: shares its stops with other servers on topic %s"),
    CLUSTER_NOT_JOINED("BSTP0171W", "port %s: topic %s, on which servers share their stops, cannot be used: %s. Until "
            + "it can, the port stops alone. Make the queue manager reachable, and give the port's user +sub and +pub "
            + "on the topic. It is tried again every %s s (recoveryInterval)"),
    CLUSTER_NOT_UNDERSTOOD("BSTP0172W", "port %s: a publication on topic %s is not understood: %s. It changes nothing. "
            + "Find out who else publishes there"),
    OUTBOUND_BROKEN("BSTP0130W", "connection factory: the connection to %s broke: %s. It is taken out of the pool. "
            + "Check the queue manager and the network"),
    DELIVERY_PARTLY_COMMITTED("BSTP5052E", "port %s: message %s has committed, but the server reports a failure of its "
            + "transaction: %s. Its work in the database may be missing. Look for a missing row, and for a branch that "
            + "stays prepared in the database"),
    OUTCOME_UNKNOWN("BSTP5053E", "port %s: it is not known whether message %s has committed: %s. The database and the "
            + "queues may disagree. Look for a pending branch, and compare the database with the queues"),
    ABANDONED_BRANCH_UNDONE("BSTP5050W", "%s: the transaction has failed, but the server left its branch %s prepared. "
            + "Backstop rolls it back. A database without XA may have committed all the same. Look for a row that the "
            + "retry doubles, and use an XA data source"),
    ABANDONED_BRANCH_PENDING("BSTP5051E", "%s: transaction branch %s stays open: %s. Its messages stay locked. Restart "
            + "the server, and compare the database with the queues"),
    TRANSACTION_LOST("BSTP6200W", "port %s: the bean has returned from message %s without its transaction, as on "
            + "Payara after a failed @Transactional(REQUIRES_NEW). The delivery is rolled back. The bean's later work "
            + "may have committed outside the transaction, and will repeat. Look for repeated rows and replies"),
    OPEN_BRANCH_UNDONE("BSTP6201W", "%s: the delivery is over, but the server has not ended its transaction. Backstop "
            + "rolls back the message's branch. Other resources may keep their locks. See the server's log, and look "
            + "for locks in the database"),
    CLUSTER_STOP_INHERITED("BSTP5158W", "port %s: takes over the cluster's stop on topic %s, whose name did not tell "
            + "the beans of this class apart. It delivers nothing. Start the port everywhere if the stop was meant for "
            + "another bean"),
    FORMER_TOPIC_REFUSED("BSTP5159W", "port %s: cannot look for a stop under its former name, on topic %s: %s. The "
            + "port may run in spite of such a stop. Give the port's user +sub on that topic, or set stopTopic");

    private static final Logger LOG = System.getLogger("io.github.backstop.ra");

    private final String id;
    private final String pattern;

    AdapterMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    public String text(Object... facts) {
        return id + " " + SafeText.line(String.format(pattern, Privacy.ofThisServer().exceptionsIn(facts)));
    }

    public void log(Object... facts) {
        RepeatedWarnings.SHARED.log(LOG, level(), text(facts));
    }

    /** As {@link #log}, and returns the line. */
    public String logged(Object... facts) {
        log(facts);
        return text(facts);
    }

    /** For what may repeat without end. */
    public void debug(Object... facts) {
        if (LOG.isLoggable(Level.DEBUG)) {
            LOG.log(Level.DEBUG, text(facts));
        }
    }

    /** From the id's suffix: I, W or E. */
    private Level level() {
        return switch (id.charAt(id.length() - 1)) {
            case 'E' -> Level.ERROR;
            case 'W' -> Level.WARNING;
            default -> Level.INFO;
        };
    }
}
