// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.log.Counted;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.SubscriptionInquiry;
import io.github.backstop.connector.SubscriptionInquiry.Answer;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps IBM's client from deleting a durable subscription's backlog, as it does when the terms have changed.
 *
 * @param last decides where the queue manager gives no answer
 */
public record BacklogGuard(String port, WantedSubscription wanted, LastSubscription last) {
    private static final int ATTEMPTS = 3;
    private static final int LONGEST_PAUSE_MILLIS = 200;

    /**
     * Call it before the port subscribes on the queue manager with this QMID.
     *
     * @throws InvalidPropertyException if subscribing may delete publications that wait
     * @throws MQException              if a later attempt may get an answer
     */
    void requireNoLoss(MqConnections connections, String queueManagerId) throws MQException {
        try {
            if (isConfirmed(connections.member(queueManagerId))) {
                return;
            }
        } catch (MQException e) {
            MqFailure failure = MqFailure.of(e);
            if ((failure.isChannelFull() ? !last.exists(queueManagerId) : failure.isPassing()) || mustWaitFor(e)) {
                throw e;
            }
            AdapterMessage.PROVIDER_ERROR.debug(port, failure.text());
        }
        Optional<LastSubscription.Saved> changed = last.ifChanged(queueManagerId);
        if (changed.isPresent() && !changed.get().queue().isEmpty()) {
            requireEmpty(connections, queueManagerId, changed.get());
        }
    }

    /**
     * For a subscriber that is no port, and so has no file. Without an answer it may subscribe.
     *
     * @throws InvalidPropertyException if subscribing would delete publications that wait
     * @throws MQException              while another consumer has the subscription to itself
     */
    public void requireNoKnownLoss(MqConnections connections) throws MQException {
        try {
            isConfirmed(connections);
        } catch (MQException e) {
            if (mustWaitFor(e)) {
                throw e;
            }
            AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text());
        }
    }

    /** The consumer that has an unshared subscription could leave it just before this one subscribes. */
    private boolean mustWaitFor(MQException failure) {
        return isInUse(failure) && !wanted.shared();
    }

    /**
     * Asks the queue manager. The connection is not shared, so that no failure can leave the subscription open.
     *
     * @return false if there is no such subscription
     * @throws InvalidPropertyException if subscribing would delete publications that wait
     */
    public boolean isConfirmed(MqConnections connections) throws MQException {
        Optional<Answer> answer = ContextLoader.<Optional<Answer>, MQException>callAsAdapter(() -> {
            MQQueueManager manager = connections.withoutClientId().baseConnection();
            try {
                return ask(manager);
            } finally {
                manager.disconnect();
            }
        });
        if (answer.isPresent() && answer.get().depth() > 0 && answer.get().terms().differFrom(wanted.terms())) {
            throw refusal(answer.get().terms(), Counted.messages(answer.get().depth()), answer.get().queue());
        }
        return answer.isPresent();
    }

    /** Servers that start together must not take each other's inquiry for a consumer, which would prevent a delete. */
    private Optional<Answer> ask(MQQueueManager manager) throws MQException {
        for (int attempt = 1; true; attempt++) {
            try {
                return SubscriptionInquiry.ofDurable(manager, wanted.clientId(), wanted.name());
            } catch (MQException e) {
                if (!isInUse(e) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(
                    ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MILLIS / 2, LONGEST_PAUSE_MILLIS)));
        }
    }

    private static boolean isInUse(MQException failure) {
        return failure.getReason() == CMQC.MQRC_SUBSCRIPTION_IN_USE;
    }

    private void requireEmpty(MqConnections connections, String queueManagerId, LastSubscription.Saved saved)
            throws MQException {
        int depth;
        try {
            depth = connections.side(queueManagerId)
                    .call(manager -> QueueInquiry.numbers(manager, saved.queue(), CMQC.MQIA_CURRENT_Q_DEPTH))[0];
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_UNKNOWN_OBJECT_NAME) {
                return; // it has gone with its subscription
            } else if (e.getReason() == CMQC.MQRC_NOT_AUTHORIZED && !MqFailure.isRefusedLogin(e)) {
                throw refusal(saved.terms(), "any messages", saved.queue());
            }
            throw e;
        }
        if (depth > 0) {
            throw refusal(saved.terms(), Counted.messages(depth), saved.queue());
        }
    }

    private InvalidPropertyException refusal(SubscriptionTerms present, String backlog, String queue) {
        return wanted.refusal(present, backlog + " on its queue " + queue, "run DELETE SUB");
    }
}
