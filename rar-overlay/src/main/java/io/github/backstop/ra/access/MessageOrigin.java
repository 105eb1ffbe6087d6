// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.FormatException;
import io.github.backstop.formats.RulesAndFormattingHeader2;
import io.github.backstop.port.failure.OriginEvidence;
import io.github.backstop.port.failure.Source;
import io.github.backstop.port.failure.Source.Backout;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.PoisonedMessage;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.requeue.jms.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which queue a moved message came from, so that resending never feeds it to another application. */
public record MessageOrigin(MQQueueManager manager, String input, String backoutQueue) {
    private static final String TOPIC = "topic://";
    private static final Pattern QUEUE_URI = Pattern.compile("queue://[^/]*/([\\w./%]{1,48})(\\?.*)?");

    /** Returns the queue that the message's headers name; empty if they name none but the backout queue. */
    String of(PoisonedMessage message) {
        // IBM's client writes the backout queue as the destination of a message that had none
        return Stream.concat(addressed(message).stream(), jmsDestination(message).stream())
                .filter(queue -> !queue.equals(backoutQueue)).findFirst().orElse("");
    }

    private static Optional<String> addressed(PoisonedMessage message) {
        return MessageCopies.deadLetterHeader(message.descriptor(), message.data())
                .map(header -> header.destinationQueue().strip());
    }

    /** A JMS copy, as ports behind IBM's adapter have made them, is addressed to the backout queue. */
    private Optional<String> jmsDestination(PoisonedMessage message) {
        return jmsDestination(message.descriptor(), message.data()).filter(queue -> !queue.equals(backoutQueue))
                .or(() -> field(message.descriptor(), message.data(), "usr", Origin.QUEUE)
                        .flatMap(queue -> queueIn(queue.startsWith("queue:") ? queue : "queue:///" + queue)));
    }

    /** Returns the queue in {@code jms.Dst}, which no privacy rule masks here; empty for a topic. */
    public static Optional<String> jmsDestination(MQMessage descriptor, byte[] data) {
        return field(descriptor, data, "jms", "Dst").flatMap(MessageOrigin::queueIn);
    }

    /** Returns the topic that the message was published on; empty if its headers name none. */
    public static String topic(MQMessage descriptor, byte[] data) {
        return field(descriptor, data, "mqps", "Top").or(() -> field(descriptor, data, "jms", "Dst")
                .filter(uri -> uri.startsWith(TOPIC)).map(uri -> uri.substring(TOPIC.length()).split("\\?", 2)[0]))
                .orElse("");
    }

    private static Optional<String> queueIn(String uri) {
        return Optional.of(QUEUE_URI.matcher(uri)).filter(Matcher::matches).map(match -> match.group(1));
    }

    private static Optional<String> field(MQMessage descriptor, byte[] data, String folder, String name) {
        try {
            return MessageCopies.headers(descriptor, data).header(Format.RF_HEADER_2)
                    .flatMap(header -> RulesAndFormattingHeader2.read(header.in(data)).folder(folder))
                    .map(found -> found.text(name));
        } catch (FormatException damaged) {
            return Optional.empty();
        }
    }

    /**
     * Refuses a message that is, or may be, another application's.
     *
     * @param own      the port that is to resend it
     * @param ports    of the adapter that may use this queue manager
     * @param failedOn the queues that the journal names, one to a line; empty if it was not asked, or does not know
     */
    void requireOwn(PoisonedMessage message, Source own, List<Source> ports, String failedOn) throws MQException {
        List<Source> all = Stream.concat(Stream.of(own), ports.stream().sorted(Comparator.comparing(Source::backout)))
                .toList();
        List<Source> candidates = all.stream().filter(port -> port.backout() != Backout.ELSEWHERE).toList();
        List<Source> recorded = new ArrayList<>();
        for (String name : failedOn.lines().filter(line -> !line.isEmpty() && !line.equals(backoutQueue)).toList()) {
            recorded.add(source(name, all).orElseGet(() -> Source.unresolved(name)));
        }
        Optional<Source> claimed = source(jmsDestination(message).orElse(""), all);
        String topic = topic(message.descriptor(), message.data());
        Optional<Source> addressed = source(addressed(message).orElse(""), all);
        OriginEvidence evidence = new OriginEvidence(candidates, recorded, claimed, topic);
        List<Source> origins = addressed.map(List::of).orElseGet(evidence::possible);
        if (origins.equals(List.of(own))) {
            if (addressed.isEmpty() && evidence.isEmpty()) {
                throw refusal("its origin is unknown, and an application without a port may use " + backoutQueue
                        + " too" + howToChoose(own), "TARGET");
            }
            return;
        }
        if (origins.size() == 1 && !origins.get(0).queue().isEmpty()) {
            String queue = origins.get(0).queue();
            throw refusal("it was sent to queue " + queue + ", not to " + input, queue);
        }
        String others = origins.stream().filter(other -> !other.equals(own))
                .map(other -> other.subscriber() ? other.description() : other.name())
                .collect(Collectors.joining(", "));
        throw refusal(origins.contains(own) ? "its origin is unknown, and "
                + (own.subscriber() ? own.description() : input) + " shares " + backoutQueue + " with " + others
                + howToChoose(own)
                : "it came from " + (others.isEmpty() ? "another topic" : others), "TARGET");
    }

    private String howToChoose(Source own) {
        return " (resend-failed ID --origin PORT chooses one; over JMX, call resendMessage with failedOn="
                + (own.subscriber() ? own.queue() : input) + " if it is this port's)";
    }

    /** @param name of a queue, or the URI of the topic of a subscriber that has no known queue */
    private Optional<Source> source(String name, List<Source> ports) throws MQException {
        if (name.startsWith(TOPIC)) {
            return ports.stream().filter(port -> port.queue().isEmpty() && name.equals(TOPIC + port.name()))
                    .findFirst();
        }
        return known(name).map(base -> ports.stream().filter(port -> port.queue().equals(base)).findFirst()
                .orElseGet(() -> new Source("", base, base, false, backoutOf(base))));
    }

    private Backout backoutOf(String queue) {
        try {
            return Backout.of(resolve(QueueInquiry.rule(manager, queue).backoutQueue()), resolve(backoutQueue));
        } catch (MQException refused) {
            return Backout.UNKNOWN;
        }
    }

    private Optional<String> known(String queue) throws MQException {
        return Optional.of(resolve(queue.equals(backoutQueue) ? "" : queue)).filter(base -> !base.isEmpty());
    }

    private MessageRefusedException refusal(String why, String target) {
        return new MessageRefusedException(why + "; name the target with: queue-work PORT move " + backoutQueue + " "
                + target + " --id ID (redrive a dead letter first)");
    }

    String resolve(String queue) throws MQException {
        return resolve(manager, queue);
    }

    /** Resolves an alias. Returns empty for a name that means nothing here, such as a sender's remote queue. */
    public static String resolve(MQQueueManager manager, String queue) throws MQException {
        try {
            return queue.isEmpty() ? "" : QueueInquiry.baseName(manager, queue);
        } catch (MQException e) {
            if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                throw e;
            }
            return e.getReason() == CMQC.MQRC_UNKNOWN_OBJECT_NAME ? "" : queue;
        }
    }
}
