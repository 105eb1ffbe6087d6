// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.Arrays;

/** Recognises a provider's objects and words. No guarantee rests on a private name here, so none is checked. */
public final class ProviderNames {
    /** Part of OpenMQ's documented API, unlike the classes that implement it. */
    private static final String OPENMQ_MESSAGE = "com.sun.messaging.jms.Message";
    /** The packages that hold each product's public API too. */
    private static final String ARTEMIS = "org.apache.activemq.artemis.";
    private static final String ACTIVEMQ = "org.apache.activemq.";

    private static final ClassValue<Boolean> IS_OPENMQ = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.getName().equals(OPENMQ_MESSAGE) || Arrays.stream(type.getInterfaces()).anyMatch(this::get)
                    || (type.getSuperclass() != null && get(type.getSuperclass()));
        }
    };

    private ProviderNames() { }

    /**
     * Returns whether the message's delivery count includes deliveries that no bean has seen. OpenMQ hands a message
     * on several times after a rollback. ActiveMQ counts a delivery for every prefetched message when a consumer
     * closes.
     */
    public static boolean overcounts(Object message) {
        return IS_OPENMQ.get(message.getClass()) || ActiveMqSession.isActiveMq(message);
    }

    public static boolean isOfArtemis(Object object) {
        return object.getClass().getName().startsWith(ARTEMIS);
    }

    public static boolean isOfActiveMq(Object object) {
        return object.getClass().getName().startsWith(ACTIVEMQ) && !isOfArtemis(object);
    }

    /** Artemis gives this answer no type or code. With other words, the port logs them and reports its broker lost. */
    public static boolean saysNoSuchQueue(Exception ofArtemis) {
        return String.valueOf(ofArtemis.getMessage()).contains("There is no queue with name");
    }

    /** Takes a dead-letter header's PutApplName. With another name, the console shows the cause as unknown. */
    public static boolean isIbmsClient(String putApplName) {
        return putApplName.startsWith("MQ JMS ConnectionConsumer");
    }
}
