// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How each branch ends. ProviderContract shows what ActiveMQ then does with the message. */
class OnePhaseEndpointTest {
    private final List<String> calls = new ArrayList<>();
    private String refused = "";
    private boolean beanFails;
    private final ObservedXaResource resource = ObservedXaResource.of((XAResource) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {XAResource.class}, (proxy, method, arguments) -> {
                calls.add(method.getName());
                if (method.getName().equals(refused)) {
                    throw new XAException(XAException.XA_RBINTEGRITY);
                }
                return null;
            }));
    private OnePhaseEndpoint endpoint;

    @BeforeEach
    void begin() throws Exception {
        endpoint = new OnePhaseEndpoint((MessageEndpoint) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MessageEndpoint.class, MessageListener.class}, (proxy, method, arguments) -> {
                    if (beanFails && method.getName().equals("onMessage")) {
                        throw new IllegalStateException("no stock");
                    }
                    return null;
                }), resource);
        endpoint.beforeDelivery(GatedEndpoint.ON_MESSAGE);
    }

    @Test
    void rollsBackAFailureAndCommitsTheNextDelivery() throws Exception {
        beanFails = true;
        assertThatThrownBy(() -> endpoint.onMessage(FakeMessages.text("ID:1", 1))).isInstanceOf(RuntimeException.class);
        endpoint.afterDelivery();
        beanFails = false;
        endpoint.beforeDelivery(GatedEndpoint.ON_MESSAGE);
        endpoint.onMessage(FakeMessages.text("ID:1", 2));
        endpoint.afterDelivery();
        endpoint.release();
        assertThat(calls).containsExactly("start", "end", "rollback", "start", "end", "commit");
    }

    @Test
    void rollsBackWhatThePortTurnedAway() throws Exception {
        resource.veto();
        endpoint.afterDelivery();
        assertThat(calls).containsExactly("start", "end", "rollback");
    }

    @Test
    void rollsBackADeliveryThatTheAdapterNeverEnds() {
        endpoint.release();
        assertThat(calls).containsExactly("start", "end", "rollback");
    }

    @ParameterizedTest
    @ValueSource(strings = {"end", "commit"})
    void rollsBackAndReportsARefusedCall(String call) {
        refused = call;
        endpoint.onMessage(FakeMessages.text("ID:1", 1));
        assertThatThrownBy(endpoint::afterDelivery).isInstanceOf(ResourceException.class);
        assertThat(calls).endsWith(call, "rollback");
    }
}
