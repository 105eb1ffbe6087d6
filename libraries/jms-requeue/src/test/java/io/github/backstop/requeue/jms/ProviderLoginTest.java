// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.resource.ResourceException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProviderLoginTest {

    private static boolean countsAsRefusal(Exception failure) {
        ProviderLogin login = new ProviderLogin();
        assertThatThrownBy(() -> login.admit(Duration.ZERO).send(() -> {
            throw failure;
        })).isSameAs(failure);
        return login.wasRefused();
    }

    @Test
    void aRefusalIsFoundBehindAServersPool() {
        JMSException ofPool = new JMSException("no connection");
        ofPool.setLinkedException(new jakarta.resource.spi.SecurityException("wrong password"));

        assertThat(countsAsRefusal(ofPool)).isTrue();
        assertThat(countsAsRefusal(new ResourceException(new JMSSecurityException("refused", "JMSWMQ2013")))).isTrue();
    }

    @Test
    void neitherAnOutageNorAMissingAuthorityOnOneQueuePausesOtherPorts() {
        assertThat(countsAsRefusal(new JMSException("nobody answers"))).isFalse();
        assertThat(countsAsRefusal(new ResourceException(new JMSSecurityException("no get", "JMSWMQ2008")))).isFalse();
        assertThat(countsAsRefusal(new JMSSecurityException("no subscription", "JMSWMQ0026"))).isFalse();
    }
}
