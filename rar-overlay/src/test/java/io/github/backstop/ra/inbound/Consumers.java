// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Each way in which a port finds its messages. */
enum Consumers {
    ASF, NON_ASF, MARKING, SELECTING;

    static void put(Site site, Original... messages) throws MQException {
        put(site, "Q1", messages);
    }

    static void put(Site site, String queue, Original... messages) throws MQException {
        MQQueueManager sender = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        for (Original message : messages) {
            message.put(sender, queue);
        }
        sender.disconnect();
    }

    Consumer<BackstopActivationSpec> with(Consumer<BackstopActivationSpec> more) {
        return spec -> {
            spec.setNonASFTimeout(this == NON_ASF ? "200" : null);
            spec.setEngine(this == MARKING || this == SELECTING ? "BACKSTOP" : null);
            spec.setMessageSelector(this == SELECTING ? "absent IS NULL" : null);
            more.accept(spec);
            if (this == ASF && mayGetBackstopsConsumer(spec)) {
                spec.setEngine("IBM");
            }
        };
    }

    /** AUTO chooses by the queue. A port with rules of its own needs AUTO to apply them. */
    private static boolean mayGetBackstopsConsumer(BackstopActivationSpec spec) {
        return Stream.of(spec.getEngine(), spec.getBackoutThreshold(), spec.getBackoutRequeueQueue(),
                spec.getProfile(), spec.getRetryFor(), spec.getRedeliveryDelay()).allMatch(Objects::isNull);
    }
}
