// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.config;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyDefinition.Need;
import io.github.backstop.common.property.PropertyTable;

/** The listener port's own properties: the one table behind ra.xml, consoles, documentation and refusals. */
public final class PortProperties {
    /** A day: who wants more wants another queue. */
    private static final int MAXIMUM_DELAY = 86_400_000;

    public static final PropertyDefinition<String> LISTENER_PORT = PropertyDefinition
            .of("listenerPort", String.class, "", "Name of the listener port. Beans that use the same name share one "
                    + "port.")
            .withInteraction("Defaults to the names of the application and the bean, or to the JNDI name of an "
                    + "administered object that names the destination.");

    public static final PropertyDefinition<String> DESCRIPTION = PropertyDefinition
            .of("description", String.class, "", "Free text shown with the port's settings.");

    public static final PropertyDefinition<Profile> PROFILE = PropertyDefinition
            .choice("profile", Profile.NONE, "A set of defaults. NONE: as on WebSphere. PRODUCTION: the port retries "
                    + "by time, with retryFor=900, recoveryInterval=5, no limit on recoveryRetries, and "
                    + "stateRetention=OPERATOR.")
            .withInteraction("Set for all ports, it applies to each port that sets none. A value that cannot "
                    + "apply to a port is ignored, with a warning.");

    public static final PropertyDefinition<Integer> MAXIMUM_RETRIES = PropertyDefinition
            .of("maximumRetries", Integer.class, 0, "Number of failed deliveries of one message at which the port "
                    + "stops (WebSphere: Maximum retries).")
            .withAllowed(AllowedValues.range(0, Integer.MAX_VALUE).orElse(-1, "never stop"))
            .withInteraction("See retryCounting. To move the message instead, give the queue a BOQNAME and a BOTHRESH "
                    + "above 0 and below maximumRetries.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<RetryCounting> RETRY_COUNTING = PropertyDefinition
            .choice("retryCounting", RetryCounting.DELIVERIES, "What maximumRetries counts. DELIVERIES includes the "
                    + "first delivery, so 0 and 1 both stop at the first failure. RETRIES counts only redeliveries.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> MAX_SEQUENTIAL_DELIVERY_FAILURES = PropertyDefinition
            .of("maxSequentialDeliveryFailures", Integer.class, -1, "Number of consecutive failures, of any messages, "
                    + "that the port tolerates. The next failure stops it.")
            .withAllowed(new AllowedValues<>(value -> true, "a negative number (never stop) or 0 to 2147483647"))
            .withInteraction("This limit and maximumRetries both apply. A commit or a start resets the count; moving a "
                    + "message does not. A message that gets no server thread counts as a failure here only.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> MAXIMUM_SESSIONS = PropertyDefinition
            .of("maximumSessions", Integer.class, 1, "Number of messages processed concurrently (WebSphere: Maximum "
                    + "sessions).")
            .withAllowed(AllowedValues.range(1, Integer.MAX_VALUE))
            .withInteraction("1 preserves message order, unless failed messages wait (redeliveryDelay) or are put at "
                    + "the end of their queue (outageDetection with a threshold); see keepOrder. With more, a message "
                    + "can exceed maximumRetries while the port is stopping.");

    public static final PropertyDefinition<Integer> MAXIMUM_MESSAGES = PropertyDefinition
            .of("maximumMessages", Integer.class, 1, "Number of messages in one unit of work (WebSphere: Maximum "
                    + "messages).")
            .withAllowed(AllowedValues.range(1, Integer.MAX_VALUE))
            .withInteraction("In a container transaction, only new messages of an IBM MQ queue are batched, and the "
                    + "threshold must not be 1. Other beans need nonASFTimeout and nonASFRollbackEnabled. A failure "
                    + "backs out the whole batch. Messages in one container transaction share its persistence context "
                    + "and transaction-scoped beans, so a bean that can see a persistence.xml gets no batches.");

    public static final PropertyDefinition<InitialState> INITIAL_STATE = PropertyDefinition
            .choice("initialState", InitialState.STARTED, "Whether the port starts with its application or waits for "
                    + "an operator.");

    public static final PropertyDefinition<Integer> RECOVERY_RETRIES = PropertyDefinition
            .of("recoveryRetries", Integer.class, 5, "Number of attempts to reconnect after a lost connection or a "
                    + "failed start (WebSphere: MAX.RECOVERY.RETRIES). 2147483647 means no limit.")
            .withAllowed(AllowedValues.range(0, Integer.MAX_VALUE));

    public static final PropertyDefinition<Integer> RECOVERY_INTERVAL = PropertyDefinition
            .of("recoveryInterval", Integer.class, 60, "Wait before each attempt to reconnect (WebSphere: "
                    + "RECOVERY.RETRY.INTERVAL).")
            .withAllowed(AllowedValues.range(1, Integer.MAX_VALUE)).withUnit("seconds");

    public static final PropertyDefinition<Integer> HALF_OPEN_AFTER = PropertyDefinition
            .of("halfOpenAfter", Integer.class, 0, "Wait before a port that stopped itself tries one message. Success "
                    + "starts the port; failure stops it for the same time again. 0 leaves it stopped, as on "
                    + "WebSphere.")
            .withAllowed(AllowedValues.range(0, 86_400)).withUnit("seconds")
            .withInteraction("Applies after failed messages or exhausted recovery. An operator's start or stop cancels "
                    + "it. Each attempt counts towards the message's backout threshold.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> HALF_OPEN_ATTEMPTS = PropertyDefinition
            .of("halfOpenAttempts", Integer.class, -1, "Number of consecutive failed attempts after which the port "
                    + "stays stopped.")
            .withAllowed(AllowedValues.range(1, Integer.MAX_VALUE).orElse(-1, "no limit"))
            .withInteraction("Applies only if halfOpenAfter is set.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> RETRY_FOR = PropertyDefinition
            .of("retryFor", Integer.class, 0, "How long a message must fail before the port moves it. Until then it "
                    + "waits on its queue, and is retried with growing delays. 0 counts failures instead, as on "
                    + "WebSphere.")
            .withAllowed(AllowedValues.range(0, 30 * 86_400)).withUnit("seconds")
            .withInteraction("Changes these defaults: outageDetection=true, maximumRetries=-1, redeliveryDelay=1000, "
                    + "redeliveryDelayMultiplier=2, maximumRedeliveryDelay=60000. Give the queue BOTHRESH(0) and a "
                    + "BOQNAME. Refused on a non-durable subscription, and together with any one of these: "
                    + "backoutThreshold, engine=IBM, or nonASFTimeout on a queue.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Boolean> KEEP_ORDER = PropertyDefinition
            .of("keepOrder", Boolean.class, false, "Whether the whole port waits at a failed message, so that no "
                    + "other overtakes it before it has failed for retryFor.")
            .withInteraction("Requires retryFor, one session and BOTHRESH(0), and is then the default. A port on a "
                    + "topic or behind a wrapped adapter always waits in this way. Unless you set true yourself, "
                    + "messages pass if they would expire, except on a wrapped adapter's topic.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Boolean> OUTAGE_DETECTION = PropertyDefinition
            .of("outageDetection", Boolean.class, false, "Whether the port pauses while its environment fails, such "
                    + "as a database, and resumes by itself. Failures in an outage count towards no limit.")
            .withInteraction("With a threshold, failed messages are put back at the end of the queue, which needs +put "
                    + "and +passall on it. Refused with BOTHRESH(1) and on a non-durable subscription.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> OUTAGE_PAUSE = PropertyDefinition
            .of("outagePause", Integer.class, 5, "Wait before the first test of whether an outage is over. It doubles "
                    + "with each test that fails.")
            .withAllowed(AllowedValues.range(1, 86_400)).withUnit("seconds")
            .withInteraction("Requires outageDetection.")
            .needing(Need.OUTAGE_DETECTION, Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> OUTAGE_PAUSE_LIMIT = PropertyDefinition
            .of("outagePauseLimit", Integer.class, 60, "Longest wait between the tests of whether an outage is over.")
            .withAllowed(AllowedValues.range(1, 86_400)).withUnit("seconds")
            .withInteraction("Requires outageDetection. Must not be less than outagePause.")
            .needing(Need.OUTAGE_DETECTION, Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<String> OUTAGE_EXCEPTIONS = PropertyDefinition
            .of("outageExceptions", String.class, "", "Exception classes, SQL states or vendor codes that mean an "
                    + "outage, in addition to the well-known ones. Subclasses and causes count.")
            .withAllowed(ClassNames.ALLOWED).withInteraction("Requires outageDetection.")
            .needing(Need.OUTAGE_DETECTION, Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<String> POISON_EXCEPTIONS = PropertyDefinition
            .of("poisonExceptions", String.class, "", "Exception classes, SQL states or vendor codes that move a "
                    + "message to the backout queue at its first failure. Subclasses and causes count.")
            .withAllowed(ClassNames.ALLOWED)
            .withInteraction("Comes before outageExceptions, and works without outageDetection. On a topic of IBM MQ "
                    + "it requires retryFor. With a wrapped adapter it requires backoutThreshold or retryFor.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<StateRetention> STATE_RETENTION = PropertyDefinition
            .choice("stateRetention", StateRetention.NONE, "Which states survive a restart of the application or "
                    + "server. NONE: none, as on WebSphere. OPERATOR: starts and stops by an operator or the bean. "
                    + "ALL: also stops caused by failures.")
            .withInteraction("A saved state overrides initialState. Requires stateDirectory.");

    public static final PropertyDefinition<StopScope> STOP_SCOPE = PropertyDefinition
            .choice("stopScope", StopScope.SERVER, "Where failed messages or the bean stop the port. SERVER: on this "
                    + "server, as on WebSphere. CLUSTER: on every server with this setting, including those that start "
                    + "later, until one is started.")
            .withInteraction("An operator's start or stop affects one server unless requested everywhere. The port's "
                    + "user needs +pub and +sub on stopTopic; without them or a connection, the port stops alone. "
                    + "CLUSTER is refused with delegateClass.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<String> STOP_TOPIC = PropertyDefinition
            .of("stopTopic", String.class, "", "Topic string on which ports with stopScope=CLUSTER announce their "
                    + "stops.")
            .withAllowed(new AllowedValues<>(text -> text.matches("[^#+?*:]{0,200}") && !text.startsWith("/")
                    && !text.endsWith("/"), "at most 200 characters but # + ? * : and no / at either end"))
            .withInteraction("Defaults to Backstop/Ports/ followed by the port's name. Ports with the same topic stop "
                    + "together.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> DRAIN_TIMEOUT = PropertyDefinition
            .of("drainTimeout", Integer.class, 30, "How long a stop waits for running deliveries.")
            .withAllowed(AllowedValues.range(0, 3600)).withUnit("seconds")
            .withInteraction("Deliveries that take longer are not interrupted.");

    public static final PropertyDefinition<Integer> CONNECT_TIMEOUT = PropertyDefinition
            .of("connectTimeout", Integer.class, 60, "How long a start waits for the queue manager to answer.")
            .withAllowed(AllowedValues.range(1, 3600)).withUnit("seconds")
            .withInteraction("A timeout is a failed attempt to connect: see recoveryRetries.");

    public static final PropertyDefinition<Integer> HUNG_DELIVERY_THRESHOLD = PropertyDefinition
            .of("hungDeliveryThreshold", Integer.class, 600, "How long a delivery may run before it is reported as "
                    + "hung, with its message and thread. 0: never.")
            .withAllowed(AllowedValues.range(0, 86_400)).withUnit("seconds")
            .withInteraction("The delivery is not interrupted. The port is stalled while all sessions of a bean hang.");

    public static final PropertyDefinition<Boolean> STOP_BEFORE_DELIVERY = PropertyDefinition
            .of("stopBeforeDelivery", Boolean.class, false, "Whether the port stops without calling the bean when a "
                    + "message arrives that has already used up maximumRetries. This ends a restart loop caused by a "
                    + "message that crashes the server.")
            .withInteraction("After an operator starts the port, the message is delivered once more. Has no effect "
                    + "while maximumRetries is -1.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<RequeueEngine> ENGINE = PropertyDefinition
            .choice("engine", RequeueEngine.AUTO, "Who moves poison messages, and which consumer is used. IBM: "
                    + "IBM's client and consumer, with BOTHRESH and BOQNAME. BACKSTOP: the port, with Backstop's "
                    + "consumer. AUTO: like IBM, but the port moves if it has a threshold, a backout queue or a "
                    + "retryFor of its own. AUTO is like BACKSTOP if messages pass one that waits, with "
                    + "messageRetention=false, and on a queue with a BOTHRESH.")
            .withInteraction("With AUTO and retryFor, a port that keeps the order uses IBM's consumer for deliveries "
                    + "with XA, and so does a subscriber. With a wrapped adapter or nonASFTimeout, this selects only "
                    + "who moves. IBM's client always acts on BOTHRESH, so set BOTHRESH(0) if the port should move "
                    + "later or never.");

    public static final PropertyDefinition<Integer> BACKOUT_THRESHOLD = PropertyDefinition
            .of("backoutThreshold", Integer.class, -1, "Number of failed deliveries after which the port moves a "
                    + "message. 0 never moves it.")
            .withAllowed(AllowedValues.range(0, 999_999_999).orElse(-1, "the queue's BOTHRESH"))
            .withInteraction("Required for engine=BACKSTOP with a wrapped adapter. If it equals maximumRetries, the "
                    + "port stops first and moves the message after it is restarted.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<String> BACKOUT_REQUEUE_QUEUE = PropertyDefinition
            .of("backoutRequeueQueue", String.class, "", "Queue that the port moves a message to at the backout "
                    + "threshold.")
            .withInteraction("Defaults to the queue's BOQNAME, then to the dead-letter queue.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<String> DEAD_LETTER_QUEUE = PropertyDefinition
            .of("deadLetterQueue", String.class, "", "Queue used when the backout queue is not set or refuses the "
                    + "message.")
            .withInteraction("For wrapped adapters only. IBM MQ uses the queue manager's DEADQ.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Boolean> DISCARD_MESSAGE = PropertyDefinition
            .of("discardMessage", Boolean.class, false, "Whether to discard a message instead of putting it on the "
                    + "dead-letter queue.")
            .withInteraction("For wrapped adapters only. A single message can request this with a non-zero "
                    + "JMS_IBM_Report_Discard_Msg, like MQRO_DISCARD_MSG on IBM MQ.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<RequeueAt> REQUEUE_AT = PropertyDefinition
            .choice("requeueAt", RequeueAt.FAILURE, "When the port moves a message. FAILURE: right after the last "
                    + "rollback. NEXT_DELIVERY: when it would be delivered again, as IBM's client does.")
            .withInteraction("Always NEXT_DELIVERY with a wrapped adapter.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Boolean> FAILURE_DETAILS = PropertyDefinition
            .of("failureDetails", Boolean.class, false, "Whether the port adds the exception, code location, bean, "
                    + "server and times to a moved message, as backstop_* properties.")
            .withInteraction("Exception messages can contain personal data. With false, the message is nearly what "
                    + "IBM's client would write.");

    public static final PropertyDefinition<Integer> REDELIVERY_DELAY = PropertyDefinition
            .of("redeliveryDelay", Integer.class, 0, "Wait before a message is redelivered after its first backout. "
                    + "Other messages pass it unless the port keeps the order.")
            .withAllowed(AllowedValues.range(0, MAXIMUM_DELAY)).withUnit("milliseconds")
            .withInteraction("Without retryFor, it is refused with engine=IBM, nonASFTimeout or a wrapped adapter. "
                    + "May exceed MARKINT. The wait starts when this port first sees the message's backout count.")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Double> REDELIVERY_DELAY_MULTIPLIER = PropertyDefinition
            .of("redeliveryDelayMultiplier", Double.class, 1.0, "Factor by which the delay grows with each further "
                    + "backout.")
            .withAllowed(AllowedValues.decimals(1, 100))
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Integer> MAXIMUM_REDELIVERY_DELAY = PropertyDefinition
            .of("maximumRedeliveryDelay", Integer.class, MAXIMUM_DELAY, "Upper limit of the growing delay, before the "
                    + "random variation is applied.")
            .withAllowed(AllowedValues.range(1, MAXIMUM_DELAY)).withUnit("milliseconds")
            .needing(Need.SAME_ON_ALL_SERVERS);

    public static final PropertyDefinition<Double> REDELIVERY_COLLISION_AVOIDANCE_FACTOR = PropertyDefinition
            .of("redeliveryCollisionAvoidanceFactor", Double.class, 0.0, "Fraction by which the delay varies at "
                    + "random, so that messages that failed together are not retried together.")
            .withAllowed(AllowedValues.decimals(0, 1));

    public static final PropertyDefinition<Boolean> MESSAGE_RETENTION = PropertyDefinition
            .of("messageRetention", Boolean.class, true, "Whether messages stay on the queue if they match no selector "
                    + "of this adapter's running ports. With false, they are dead-lettered or discarded according to "
                    + "their report options.")
            .withInteraction("Stopped ports and other consumers do not count: start the other ports first, and keep "
                    + "true if other programs read the queue. Nothing is removed while a running port has no selector. "
                    + "false is refused with engine=IBM, nonASFTimeout or a wrapped adapter.");

    public static final PropertyDefinition<String> DEAD_LETTER_RULES = PropertyDefinition
            .of("deadLetterRules", String.class, "", "File on the server with a runmqdlq rules table to apply "
                    + "periodically to the queue manager's dead-letter queue.")
            .withInteraction("The file is read for each run, and errors are logged with their line. Set it on one port "
                    + "per queue manager. Requires IBM MQ and the Backstop console.");

    public static final PropertyDefinition<Integer> DEAD_LETTER_INTERVAL = PropertyDefinition
            .of("deadLetterInterval", Integer.class, 60, "Time between runs of deadLetterRules.")
            .withAllowed(AllowedValues.range(1, 86_400)).withUnit("seconds")
            .withInteraction("RETRYINT in the table sets when a message is retried. WAIT is not used. INPUTQM must be "
                    + "blank or the port's queue manager.");

    public static final PropertyTable TABLE = PropertyTable.of(LISTENER_PORT, DESCRIPTION, PROFILE, MAXIMUM_RETRIES,
            RETRY_COUNTING, MAX_SEQUENTIAL_DELIVERY_FAILURES, MAXIMUM_SESSIONS, MAXIMUM_MESSAGES, INITIAL_STATE,
            RECOVERY_RETRIES, RECOVERY_INTERVAL, HALF_OPEN_AFTER, HALF_OPEN_ATTEMPTS, RETRY_FOR, KEEP_ORDER,
            OUTAGE_DETECTION, OUTAGE_PAUSE, OUTAGE_PAUSE_LIMIT, OUTAGE_EXCEPTIONS, POISON_EXCEPTIONS, STATE_RETENTION,
            STOP_SCOPE, STOP_TOPIC, DRAIN_TIMEOUT, CONNECT_TIMEOUT, HUNG_DELIVERY_THRESHOLD, STOP_BEFORE_DELIVERY,
            ENGINE, BACKOUT_THRESHOLD, BACKOUT_REQUEUE_QUEUE, DEAD_LETTER_QUEUE,
            DISCARD_MESSAGE, REQUEUE_AT, FAILURE_DETAILS, REDELIVERY_DELAY, REDELIVERY_DELAY_MULTIPLIER,
            MAXIMUM_REDELIVERY_DELAY, REDELIVERY_COLLISION_AVOIDANCE_FACTOR, MESSAGE_RETENTION,
            DEAD_LETTER_RULES, DEAD_LETTER_INTERVAL);

    private PortProperties() { }
}
