// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import io.github.backstop.ra.BackstopActivationSpec;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.util.List;

/** A broker on the loopback address. */
interface Broker {
    XAConnectionFactory xaFactory();

    ConnectionFactory factory();

    /** Its consumers get a message again at once after a rollback, and fetch no other ahead. */
    ConnectionFactory factoryWithoutPrefetch();

    /** Names the provider's adapter, as the manual does. */
    void wrap(BackstopActivationSpec spec);

    int stompPort();

    int amqpPort();

    /** Returns what only this provider's senders produce. */
    List<Sample> ownSamples();

    long depth(String queue) throws Exception;

    void stop() throws Exception;
}
