// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import io.github.backstop.port.verdict.DispositionLadder;
import io.github.backstop.port.verdict.ExceptionReport;
import io.github.backstop.port.verdict.Places;
import io.github.backstop.port.verdict.PoisonMessage;
import io.github.backstop.port.verdict.Step;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One attempt to move one message: down the ladder until something takes it, or nothing does. */
public final class QueueMove {
    /** By which IBM's classes for JMS show MQRO_DISCARD_MSG (A32). */
    static final String DISCARD = "JMS_IBM_Report_Discard_Msg";

    private final Request request;
    private final RequeueConnection connection;
    private final Optional<String> source;
    private final List<Map.Entry<String, Exception>> refusals = new ArrayList<>();
    private Optional<MoveId> id = Optional.empty();

    /**
     * What is to be moved.
     *
     * @param subject  who moves it, for logs: {@code port ORDERS}
     * @param failures how often it failed
     * @param discards whether it is discarded rather than dead-lettered, whatever it says itself
     * @param keepsAll whether it stays where nothing takes it, even if it is not persistent
     * @param details  more properties for it: why it failed
     */
    public record Request(String subject, Message message, int failures, Places places, boolean discards,
                          boolean keepsAll, Map<String, String> details) { }

    /**
     * A move that sends no second copy if an earlier attempt has left one.
     *
     * @param source names the queue or subscription that holds the message; empty if that is not known, and another
     *               subscriber's copy of the same publication could be taken for this one's
     */
    public QueueMove(Request request, RequeueConnection connection, Optional<String> source) {
        this.request = request;
        this.connection = connection;
        this.source = source;
    }

    /**
     * In the transaction of the calling thread, if there is one.
     *
     * @return {@link Step.Commit}: the delivery may be committed; {@link Step.Keep}: it must be rolled back, or the
     *         message is lost
     * @throws RequeueConnection.NotConnectedException if the provider cannot be reached
     * @throws AnsweredSend.UnansweredException        if its client does not ask whether a message is taken
     * @throws JMSException                            if the message cannot be read, or not be copied whole
     */
    public Step descend() throws JMSException {
        if (connection != null && source.isPresent()) {
            id = MoveId.of(request.subject, source.get(), request.message);
        }
        if (id.isEmpty()) {
            return send();
        }
        MoveLock lock = MoveLock.acquire(id.get());
        try {
            Optional<EarlierCopy> earlier = EarlierCopy.find(connection, request, id.get());
            return earlier.isPresent() ? alreadyMoved(earlier.get()) : send();
        } finally {
            lock.release();
        }
    }

    private Step send() throws JMSException {
        Message message = request.message;
        boolean stays = request.keepsAll || message.getJMSDeliveryMode() != DeliveryMode.NON_PERSISTENT;
        PoisonMessage facts = new PoisonMessage(stays, request.discards || isDiscardable(message),
                ExceptionReport.NONE);
        List<Integer> reasons = new ArrayList<>();
        Step step = DispositionLadder.next(facts, request.places, reasons);
        while (step instanceof Step.Put) {
            reasons.add(step instanceof Step.PutOnDeadLetterQueue dead ? put(dead.queue(), dead.reason())
                    : put(((Step.PutOnBackoutQueue) step).queue(), DispositionLadder.THRESHOLD_REACHED));
            step = DispositionLadder.next(facts, request.places, reasons);
        }
        return step;
    }

    private Step alreadyMoved(EarlierCopy copy) throws JMSException {
        RequeueMessage.ALREADY_MOVED.log(request.subject, JmsTraits.idOf(request.message), copy.queue());
        return copy.queue().equals(request.places.backoutQueue())
                ? new Step.Commit(Step.Disposition.BACKED_OUT_TO_QUEUE, copy.queue(), 0)
                : new Step.Commit(Step.Disposition.DEAD_LETTERED, copy.queue(), copy.reason());
    }

    /** What the queues that did not take it said; blank if none was asked. */
    public String refusals() {
        return refusals(Exception::toString);
    }

    /** The same, with other words for their exceptions. */
    public String refusals(Function<Exception, String> words) {
        return refusals.stream()
                .map(one -> "queue " + one.getKey() + " did not take it: " + words.apply(one.getValue()))
                .collect(Collectors.joining("; "));
    }

    private static boolean isDiscardable(Message message) {
        try {
            return message.propertyExists(DISCARD) && message.getIntProperty(DISCARD) != 0;
        } catch (JMSException | NumberFormatException e) {
            return false;
        }
    }

    /** 0 = it was put. */
    private int put(String queue, int reason) throws JMSException {
        try {
            connection.put(request.message, queue, properties(reason));
            return 0;
        } catch (RequeueConnection.NotConnectedException | AnsweredSend.UnansweredException
                | MessageCopy.NotWholeException e) {
            throw e;
        } catch (JMSException | RuntimeException e) {
            RequeueMessage.SEND_REFUSED.log(request.subject, JmsTraits.idOf(request.message), queue, e);
            refusals.add(Map.entry(queue, e));
            return PutReason.of(e).number();
        }
    }

    private Map<String, Object> properties(int reason) throws JMSException {
        Map<String, Object> properties = new LinkedHashMap<>(request.details);
        properties.putAll(new Origin(request.places.sourceQueue(), reason, request.failures)
                .properties(request.message));
        id.ifPresent(known -> properties.put(MoveId.PROPERTY, known.value().toString()));
        return properties;
    }
}
