// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import io.github.backstop.common.log.Getters;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Reads IBM MQ's reason code from an exception. Classes go by name, as an application may have its own client. */
public final class MqReason {

    private static final Set<String> CLASSES = Set.of("com.ibm.mq.MQException", "com.ibm.mq.jmqi.JmqiException",
            "com.ibm.mq.headers.MQDataException");
    /** A chain of causes can be a ring. */
    private static final int MAX_DEPTH = 50;

    private MqReason() { }

    /** Returns the outermost reason among the causes, which is what the caller got; 0 without one, and for null. */
    public static int of(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, MqReason::next).limit(MAX_DEPTH).filter(MqReason::isOfMq)
                .mapToInt(link -> Getters.call(link, "getReason") instanceof Integer reason ? reason : 0)
                .filter(reason -> reason != 0).findFirst().orElse(0);
    }

    private static Throwable next(Throwable thrown) {
        return Getters.call(thrown, "getLinkedException") instanceof Throwable linked ? linked : thrown.getCause();
    }

    private static boolean isOfMq(Throwable thrown) {
        return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> CLASSES.contains(type.getName()));
    }
}
