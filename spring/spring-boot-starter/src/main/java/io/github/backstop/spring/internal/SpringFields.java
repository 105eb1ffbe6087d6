// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.backoff.BackOff;

/** The private fields of Spring's that the starter needs. Any release of Spring may rename one. */
enum SpringFields {
    ACTIVE(DefaultMessageListenerContainer.class, "activeInvokerCount", int.class),
    REGISTERED(DefaultMessageListenerContainer.class, "registeredWithDestination", int.class),
    RECOVERING(DefaultMessageListenerContainer.class, "recovering", boolean.class),
    EXECUTOR(DefaultMessageListenerContainer.class, "taskExecutor", Executor.class),
    BACK_OFF(DefaultMessageListenerContainer.class, "backOff", BackOff.class),
    TRANSACTION(DefaultMessageListenerContainer.class, "transactionDefinition", DefaultTransactionDefinition.class),
    CONCURRENCY(DefaultJmsListenerContainerFactory.class, "concurrency", String.class),
    CLIENT_ID(SingleConnectionFactory.class, "clientId", String.class),
    LOGIN_TARGET(UserCredentialsConnectionFactoryAdapter.class, "targetConnectionFactory", ConnectionFactory.class),
    USER(UserCredentialsConnectionFactoryAdapter.class, "username", String.class),
    PASSWORD(UserCredentialsConnectionFactoryAdapter.class, "password", String.class);

    private final Class<?> owner;
    private final String field;
    private final Class<?> type;

    SpringFields(Class<?> owner, String field, Class<?> type) {
        this.owner = owner;
        this.field = field;
        this.type = type;
    }

    /** Names those that this version of Spring lacks. */
    static List<String> missing() {
        return Stream.of(values()).filter(one -> one.find().isEmpty())
                .map(one -> one.owner.getSimpleName() + "." + one.field).toList();
    }

    /**
     * Gives a container all values of another. Two are final, and are found by their types, since a container without a
     * port needs them too: the transaction's values, and the logger, which applications configure by Spring's name.
     */
    static void copy(DefaultMessageListenerContainer from, DefaultMessageListenerContainer to) {
        ReflectionUtils.shallowCopyFieldState(from, to);
        ReflectionUtils.doWithFields(from.getClass(), one -> {
            one.setAccessible(true);
            one.set(to, one.get(from));
        }, one -> !Modifier.isStatic(one.getModifiers())
                && (one.getType() == Log.class || TransactionDefinition.class.isAssignableFrom(one.getType())));
    }

    /** The getters of these fields are final. */
    static void showConsumers(DefaultMessageListenerContainer container, int sessions, boolean reconnects) {
        ACTIVE.set(container, sessions);
        REGISTERED.set(container, sessions);
        RECOVERING.set(container, reconnects);
    }

    Object of(Object source) {
        return ReflectionUtils.getField(find().orElseThrow(), source);
    }

    void set(Object target, Object value) {
        ReflectionUtils.setField(find().orElseThrow(), target, value);
    }

    private Optional<Field> find() {
        return Optional.ofNullable(ReflectionUtils.findField(owner, field, type)).filter(Field::trySetAccessible);
    }
}
