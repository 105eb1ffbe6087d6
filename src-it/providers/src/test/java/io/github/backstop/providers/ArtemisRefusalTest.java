// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.management.ContentFilter;
import jakarta.jms.Connection;
import java.util.List;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQSecurityException;
import org.apache.activemq.artemis.core.server.ServerConsumer;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerConsumerPlugin;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A provider's words can quote a message, so only operators may read them. */
@Tag("slow")
class ArtemisRefusalTest extends ArtemisSite {
    private static final String QUOTE = "order of Ms Adams";

    @Test
    void ofTheBroker() throws Exception {
        send(BACKOUT, List.of(Sample.text("one")));
        deployStopped("ORDERS", FAILS);
        broker.server.registerBrokerPlugin(new ActiveMQServerConsumerPlugin() {
            @Override
            public void afterCreateConsumer(ServerConsumer consumer) throws ActiveMQException {
                throw new ActiveMQSecurityException(QUOTE);
            }
        });

        assertOnlyOperatorsReadIt("JMSSecurityException");
    }

    static List<RuntimeException> unwrapped() {
        return List.of(new IllegalStateException(QUOTE), new IllegalArgumentException(QUOTE),
                new SecurityException(QUOTE));
    }

    @ParameterizedTest
    @MethodSource("unwrapped")
    void ofItsClientWithAClassThatBackstopUsesToo(RuntimeException thrown) throws Exception {
        deployStopped("ORDERS", FAILS);
        naming.bind("jms/xa", new ActiveMQConnectionFactory() {
            @Override
            public Connection createConnection() {
                throw thrown;
            }
        });

        assertOnlyOperatorsReadIt(thrown.getClass().getName());
    }

    private static void assertOnlyOperatorsReadIt(String exceptionClass) {
        assertThatExceptionOfType(PortRefusedException.class).isThrownBy(() -> scan("ORDERS", ContentFilter.NONE))
                .satisfies(refused -> {
                    assertThat(refused.sentence().shownTo(false)).contains(exceptionClass).doesNotContain(QUOTE);
                    assertThat(refused.sentence().shownTo(true)).contains(QUOTE);
                });
    }
}
