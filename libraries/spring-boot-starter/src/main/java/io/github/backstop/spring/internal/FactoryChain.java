// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.util.StringUtils;

/**
 * IBM's connection factory, found behind the wrappers whose whole effect is known. Any other wrapper, and any
 * subclass, may add something that the port's own connections would lack.
 *
 * @param login    a wrapper's user and password, by the adapter's names; empty if the factory's apply
 * @param clientId of a wrapper or the factory; empty if there is none
 * @param shared   whether the application's other code uses the same connections
 */
record FactoryChain(MQConnectionFactory factory, Map<String, String> login, String clientId, boolean shared) {
    private static final String POOL = "org.messaginghub.pooled.jms.JmsPoolConnectionFactory";

    static FactoryChain of(Object outer) throws StaysOnSpringException {
        Class<?> type = outer.getClass();
        DirectFieldAccessor fields = new DirectFieldAccessor(outer);
        if (outer instanceof MQConnectionFactory ibm
                && type.getPackageName().equals(MQConnectionFactory.class.getPackageName())) {
            return new FactoryChain(ibm, Map.of(), text(ibm.getClientID()), false);
        } else if (type == SingleConnectionFactory.class || type == CachingConnectionFactory.class) {
            FactoryChain inner = behind(fields, "targetConnectionFactory");
            String own = text(fields.getPropertyValue("clientId"));
            return new FactoryChain(inner.factory, inner.login, own.isEmpty() ? inner.clientId : own, true);
        } else if (type.getName().equals(POOL)) {
            FactoryChain inner = behind(fields, "connectionFactory");
            return new FactoryChain(inner.factory, inner.login, inner.clientId, true);
        } else if (type == DelegatingConnectionFactory.class) {
            return behind(fields, "targetConnectionFactory");
        } else if (type == UserCredentialsConnectionFactoryAdapter.class) {
            FactoryChain inner = behind(fields, "targetConnectionFactory");
            Map<String, String> login = new HashMap<>(inner.login);
            if (StringUtils.hasLength(text(fields.getPropertyValue("username")))) {
                login.put("userName", text(fields.getPropertyValue("username")));
                login.put("password", text(fields.getPropertyValue("password")));
            }
            return new FactoryChain(inner.factory, login, inner.clientId, inner.shared);
        }
        throw new StaysOnSpringException("its connection factory, " + type.getName() + ", is neither IBM's nor a known "
                + "wrapper of it");
    }

    private static FactoryChain behind(DirectFieldAccessor wrapper, String field) throws StaysOnSpringException {
        Object inner = wrapper.isReadableProperty(field) ? wrapper.getPropertyValue(field) : null;
        if (inner == null) {
            throw new StaysOnSpringException("no connection factory was found behind its "
                    + wrapper.getWrappedClass().getName());
        }
        return of(inner);
    }

    private static String text(Object value) {
        return value == null ? "" : value.toString();
    }

    @Override
    public String toString() {
        return "a connection factory"; // the rest is secret
    }
}
