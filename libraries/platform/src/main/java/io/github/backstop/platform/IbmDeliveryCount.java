// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/**
 * Changes JMSXDeliveryCount of a message that IBM's client has received. JMS allows that only after clearProperties,
 * and the client refuses to take some properties back. A wrapper would break casts to IBM's classes.
 */
public final class IbmDeliveryCount {

    private IbmDeliveryCount() { }

    public static void set(Object message, int count) throws ReflectiveOperationException {
        IbmProviderMessage contents = new IbmProviderMessage(message.getClass().getClassLoader());
        contents.type().getMethod("setObjectProperty", String.class, Object.class)
                .invoke(contents.of(message), "JMSXDeliveryCount", count);
    }
}
