// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.DurableFiles;
import io.github.backstop.common.log.Counted;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.mq.SideConnections;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * Remembers the topic and selector of a durable subscription. Jakarta Messaging deletes a subscription, with its
 * waiting publications, when it is opened with others. Asking the queue manager for them takes an administrator's
 * authority, so they are kept in a file, with the name of the subscription's queue. Thread safe.
 */
public final class LastSubscription {
    private static final String TOPIC = "topic";
    private static final String SELECTOR = "selector";
    private static final String QUEUE = "queue";

    /** @param selector empty if every publication is wanted */
    public record Wanted(String clientId, String name, String topic, String selector) { }

    private final String port;
    private final Path directory;
    private final Wanted wanted;
    private String savedQueue = ""; // guarded by this

    public LastSubscription(String port, Path stateDirectory, Wanted wanted) {
        this.port = port;
        directory = stateDirectory.resolve("subscriptions");
        this.wanted = wanted;
    }

    /** @throws InvalidPropertyException if subscribing may delete publications that wait */
    void requireNoLoss(SideConnections connections, String queueManagerId) throws MQException {
        Properties last = read(file(queueManagerId));
        String topic = last.getProperty(TOPIC, wanted.topic());
        String selector = last.getProperty(SELECTOR, wanted.selector());
        String queue = last.getProperty(QUEUE, "");
        if (queue.isEmpty() || (topic.equals(wanted.topic()) && selector.equals(wanted.selector()))) {
            return;
        }
        Optional<String> backlog = connections.call(manager -> backlog(manager, queue));
        if (backlog.isPresent()) {
            throw InvalidPropertyException.because(AdapterProperties.SUBSCRIPTION_NAME.name(), wanted.name(),
                    "that subscription has topic " + topic + " and "
                            + (selector.isEmpty() ? "no selector" : "selector " + selector)
                            + ", and a change would delete " + backlog.get() + " on its queue " + queue
                            + "; go back to those values, use a new subscriptionName, or run DELETE SUB");
        }
    }

    /** Returns empty if the queue is empty, or has gone with its subscription. */
    private static Optional<String> backlog(MQQueueManager manager, String name) throws MQException {
        MQQueue queue;
        try {
            queue = manager.accessQueue(name, CMQC.MQOO_INQUIRE | CMQC.MQOO_FAIL_IF_QUIESCING);
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_UNKNOWN_OBJECT_NAME) {
                return Optional.empty();
            } else if (e.getReason() == CMQC.MQRC_NOT_AUTHORIZED) {
                return Optional.of("any messages");
            }
            throw e;
        }
        try {
            int depth = queue.getCurrentDepth();
            return depth == 0 ? Optional.empty() : Optional.of(Counted.messages(depth));
        } finally {
            queue.close();
        }
    }

    /** Call it whenever a consumer has opened. Only a new queue is written. */
    synchronized void subscribed(String queue, String queueManagerId) {
        if (queue.equals(savedQueue)) {
            return;
        }
        savedQueue = queue;
        Properties values = new Properties();
        values.setProperty("clientId", wanted.clientId());
        values.setProperty("subscriptionName", wanted.name());
        values.setProperty(TOPIC, wanted.topic());
        values.setProperty(SELECTOR, wanted.selector());
        values.setProperty(QUEUE, queue);
        Path file = file(queueManagerId);
        try {
            DurableFiles.createDirectories(directory);
            DurableFiles.write(file, Files.createTempFile(directory, "", ".draft"), out -> values.store(
                    new OutputStreamWriter(out, StandardCharsets.UTF_8),
                    "How this server last opened a durable subscription"));
        } catch (IOException e) {
            InboundLog.SUBSCRIPTION_NOT_KEPT.log(port, file, e);
        }
    }

    private Properties read(Path file) {
        Properties values = new Properties();
        try (Reader text = Files.newBufferedReader(file)) {
            values.load(text);
        } catch (NoSuchFileException firstStart) {
            return values;
        } catch (IOException | IllegalArgumentException e) {
            InboundLog.SUBSCRIPTION_NOT_KEPT.log(port, file, e);
        }
        return values;
    }

    /** The name is stored, so it must not change. */
    private Path file(String queueManagerId) {
        String key = String.join("\0", queueManagerId.strip(), wanted.clientId(), wanted.name());
        return directory.resolve(UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)) + ".properties");
    }
}
