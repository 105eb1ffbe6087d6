// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.connector.GivenLogins;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;

/**
 * IBM's connection factory, found behind the wrappers whose whole effect is known. Any other wrapper, and any
 * subclass, may add something that the port's own connections would lack.
 *
 * @param login    the wrapper or factory whose user and password apply
 * @param clientId of a wrapper or the factory; empty if there is none
 * @param shared   whether the application's other code uses the same connections
 * @param caches   whether a consumer stays open when Spring's container closes it
 */
record FactoryChain(MQConnectionFactory factory, Object login, String clientId, boolean shared, boolean caches) {
    private static final String POOL = "org.messaginghub.pooled.jms.JmsPoolConnectionFactory";

    static FactoryChain of(Object outer) throws StaysOnSpringException {
        Class<?> type = outer.getClass();
        if (outer instanceof MQConnectionFactory ibm
                && type.getPackageName().equals(MQConnectionFactory.class.getPackageName())) {
            return new FactoryChain(ibm, ibm, text(ibm.getClientID()), false, false);
        } else if (type == SingleConnectionFactory.class || type == CachingConnectionFactory.class) {
            FactoryChain inner = behind(outer, ((SingleConnectionFactory) outer).getTargetConnectionFactory());
            String own = text(SpringFields.CLIENT_ID.of(outer));
            boolean caches = outer instanceof CachingConnectionFactory caching && caching.isCacheConsumers();
            return new FactoryChain(inner.factory, inner.login, own.isEmpty() ? inner.clientId : own, true,
                    caches || inner.caches);
        } else if (type.getName().equals(POOL)) {
            FactoryChain inner = behind(outer, new BeanWrapperImpl(outer).getPropertyValue("connectionFactory"));
            return new FactoryChain(inner.factory, inner.login, inner.clientId, true, inner.caches);
        } else if (type == DelegatingConnectionFactory.class) {
            return behind(outer, ((DelegatingConnectionFactory) outer).getTargetConnectionFactory());
        } else if (type == UserCredentialsConnectionFactoryAdapter.class) {
            FactoryChain inner = behind(outer, SpringFields.LOGIN_TARGET.of(outer));
            Object login = text(SpringFields.USER.of(outer)).isEmpty() ? inner.login : outer;
            return new FactoryChain(inner.factory, login, inner.clientId, inner.shared, inner.caches);
        }
        throw new StaysOnSpringException("its connection factory, " + type.getName() + ", is neither IBM's nor a known "
                + "wrapper of it");
    }

    /** Returns the user and password as they are now. */
    GivenLogins.Login readLogin() {
        return login instanceof MQConnectionFactory ibm
                ? new GivenLogins.Login(text(ibm.get(WMQConstants.USERID)).strip(),
                        text(ibm.get(WMQConstants.PASSWORD)))
                : new GivenLogins.Login(text(SpringFields.USER.of(login)).strip(),
                        text(SpringFields.PASSWORD.of(login)));
    }

    private static FactoryChain behind(Object wrapper, Object inner) throws StaysOnSpringException {
        if (inner == null) {
            throw new StaysOnSpringException("no connection factory was found behind its "
                    + wrapper.getClass().getName());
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
