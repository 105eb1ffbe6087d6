// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

/** A feature that gets a verdict, and what avoids it on a queue manager where its probes fail. */
enum ProbedFeature {
    IDENTITY("Finding the same queue manager again", "no setting avoids this. Do not go live"),
    IBM_CONSUMER("Ports with IBM's consumer (the default)", "set nonASFTimeout=5000, or engine=BACKSTOP"),
    BACKSTOP_CONSUMER("Ports with Backstop's consumer", "set engine=IBM"),
    NON_ASF_CONSUMER("Ports with the non-ASF consumer", "set nonASFTimeout=0"),
    DIRECT_RECEIVE("Direct receive", "set directReceive=false, and use nonASFTimeout on ports that need throughput"),
    REDELIVERY_DELAY("Redelivery delays", "set redeliveryDelay=0 and retryFor=0"),
    MOVES("Moves by the port and by operators", "set engine=IBM, and move messages with IBM's tools"),
    PUT_BACK("Skip, resend and outage detection", "set outageDetection=false, and do not skip or resend"),
    TWO_PHASE_COMMIT("Two-phase commit and recovery", "set the bean's transaction attribute to NOT_SUPPORTED, and make "
            + "it tolerate a repeated message"),
    CUT_CONNECTION("Cut connections", "set the bean's transaction attribute to NOT_SUPPORTED if only cut-after-end "
            + "fails. Otherwise lower the channel's HBINT"),
    TOPICS("Ports on topics", "define a subscription whose DEST is a queue, and set the port's destination to it"),
    DEAD_LETTERS("Moves to the dead-letter queue", "set BOQNAME on every input queue, and give that queue room"),
    FAILOVER("Failover of the queue manager", "set the bean's transaction attribute to NOT_SUPPORTED, or list only "
            + "instances of one queue manager that share its log"),
    RETRY_FOR("Retries for a time (retryFor, profile=production)", "set retryFor=0, and give the queue a BOTHRESH"),
    FETCH_BACK("Fetching back from the backout queue", "set retryFor, and give the queue BOTHRESH(0)"),
    SHARED_REPLIES("Replies on the delivery's session", "set shareDeliverySession=false on the connection factory"),
    BATCHES("Batches", "set maximumMessages=1"),
    LOCAL_TRANSACTIONS("Local transactions", "set localTransaction=false"),
    // These two have no probe, because two scratch queues on one queue manager cannot show them.
    ALL_MEMBERS("Reading all queue managers of a group (readAllMembers; no probe)", ""),
    REMOTE_QUEUES("Sending and moving to remote or cluster queues (no probe)", ""),
    // Last, so that the released verdicts keep their places.
    ID_SELECTORS("Selecting by message id", "set engine=IBM, nonASFTimeout=0, retryFor=0 and outageDetection=false");

    private final String label;
    private final String avoidance;

    ProbedFeature(String label, String avoidance) {
        this.label = label;
        this.avoidance = avoidance;
    }

    String label() {
        return label;
    }

    String avoidance() {
        return avoidance;
    }
}
