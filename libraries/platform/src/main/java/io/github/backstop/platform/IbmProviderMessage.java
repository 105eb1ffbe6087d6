// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Method;

/** Reaches the writable contents of a message that IBM's client has received. */
public final class IbmProviderMessage {
    private final Method accessor;

    /** @param client the class loader of IBM's client, which may be another adapter's */
    public IbmProviderMessage(ClassLoader client) throws ReflectiveOperationException {
        PrivateName name = PrivateName.IBM_PROVIDER_MESSAGE;
        accessor = Class.forName(name.className(), false, client).getDeclaredMethod(name.member());
        accessor.setAccessible(true);
    }

    /** Returns the message's {@code ProviderMessage}. */
    public Object of(Object message) throws ReflectiveOperationException {
        if (accessor.getDeclaringClass().isInstance(message)) {
            return accessor.invoke(message);
        }
        return accessor.invoke(message.getClass().getMethod("getDelegate").invoke(message));
    }

    Class<?> type() {
        return accessor.getReturnType();
    }
}
