// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One broken socket ends several pooled connections, and the client can take its time to report them. */
class SharedSocketTest extends OutboundFixture {

    @Test
    void oneCutFailsOneTransaction() throws Exception {
        fillPool(Mode.GLOBAL);
        wire.cut();
        container.begin();
        assertThatThrownBy(() -> send("first")).isInstanceOf(JMSRuntimeException.class);
        container.rollback();

        container.begin();
        send("second");
        container.commit();

        assertThat(drain()).containsExactly("second");
    }

    @ParameterizedTest
    @EnumSource(names = {"GLOBAL", "LOCAL"})
    void afterALossOnlyConnectionsThatAnswerAreOffered(Mode mode) throws Exception {
        Set<ManagedMqConnection> pool = Set.copyOf(fillPool(mode));
        managed.pool().noteLoss();
        assertThat(managed.matchManagedConnections(pool, null, null)).isNotNull();

        wire.cut();
        managed.pool().noteLoss();

        assertThat(managed.matchManagedConnections(pool, null, null)).isNull();
    }

    @Test
    void aConnectionIsAskedOnceForEachLoss() throws Exception {
        Set<ManagedMqConnection> one = Set.of(fillPool(Mode.GLOBAL).get(0));
        queueManager.recorder().start();

        managed.matchManagedConnections(one, null, null);
        assertThat(queueManager.recorder().calls(Verb.XA_RECOVER)).isEmpty();
        managed.pool().noteLoss();
        managed.matchManagedConnections(one, null, null);
        managed.matchManagedConnections(one, null, null);

        assertThat(queueManager.recorder().calls(Verb.XA_RECOVER)).hasSize(1);
    }

    /** The client's reports are withheld. */
    private List<ManagedMqConnection> fillPool(Mode mode) throws JMSException {
        List<ManagedMqConnection> pool = new ArrayList<>();
        List<JMSContext> users = new ArrayList<>();
        while (pool.size() < 3) {
            JMSContext user = factory.createContext();
            user.createMessage();
            users.add(user);
            ManagedMqConnection connection = (ManagedMqConnection) container.last();
            connection.physical().session(mode);
            connection.physical().client().get().setExceptionListener(null);
            pool.add(connection);
        }
        users.forEach(JMSContext::close);
        assertThat(container.size()).isEqualTo(3);
        return pool;
    }
}
