// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.inbound.MessageSource;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.Activation;

/**
 * BOTHRESH, by which the session of IBM's client moves a message in the get, whatever the port says (A5): the port's
 * threshold would not be what happens where it is later, or never.
 */
record ClientsThreshold(MessageSource source, Activation activation) {

    /** @throws InvalidPropertyException if the port's threshold could not count */
    void check() {
        if (activation.settings().backoutThreshold() < 0) {
            return;
        }
        String name = source.queue().name();
        RequeueRule queue;
        try {
            queue = source.queue().origin().rule(source.connections());
        } catch (MQException e) {
            // so will the client's own inquiry be refused, and it gives the message to nobody (I1)
            AdapterMessage.INQUIRY_FAILED.log(source.port(), name, MqFailure.of(e).text());
            return;
        }
        activation.learnAndCheck(source.queue().origin().threshold(queue));
    }
}
