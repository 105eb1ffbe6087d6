// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * The MQI behind a connection of IBM's base classes, for a call whose results those classes do not show.
 *
 * @param calls      a {@code JmqiMQ}
 * @param connection a {@code Phconn}
 */
public record IbmCalls(Object calls, Object connection) {

    /** Returns the MQI of an {@code MQQueueManager}. */
    public static IbmCalls of(Object queueManager) throws ReflectiveOperationException {
        Object session = field(PrivateName.IBM_SESSION, queueManager);
        Method calls = type(PrivateName.IBM_CALLS, queueManager).getDeclaredMethod(PrivateName.IBM_CALLS.member());
        calls.setAccessible(true);
        return new IbmCalls(calls.invoke(session), field(PrivateName.IBM_CONNECTION_HANDLE, queueManager));
    }

    private static Object field(PrivateName name, Object queueManager) throws ReflectiveOperationException {
        Field field = type(name, queueManager).getDeclaredField(name.member());
        field.setAccessible(true);
        return field.get(queueManager);
    }

    private static Class<?> type(PrivateName name, Object queueManager) throws ClassNotFoundException {
        return Class.forName(name.className(), false, queueManager.getClass().getClassLoader());
    }
}
