// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import com.ibm.msg.client.jakarta.provider.ProviderMessage;
import io.github.backstop.platform.IbmProviderMessage;
import io.github.backstop.platform.PlatformMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * IBM's client 10 lists JMS_IBM_MsgToken on a received message but refuses to set it, which fails each application that
 * copies all properties. A token only selects a message that is still on its queue, so a consumed one does not need it.
 * A wrapper would break casts to IBM's classes, and JMS's own clearProperties would make the properties writable.
 */
public final class MessageToken {
    public static final MessageToken SHARED = new MessageToken();
    private static final String NAME = "JMS_IBM_MsgToken";

    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile IbmProviderMessage accessor;

    MessageToken() { }

    /** Removes the property from a consumed message. If that fails, the message stays as the client made it. */
    public void hide(Message message) {
        try {
            if (message.propertyExists(NAME)) {
                remove(contentsOf(message));
            }
        } catch (JMSException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            if (!warned.getAndSet(true)) {
                PlatformMessage.TOKEN_NOT_HIDDEN.log(e.getClass().getName()); // its text could quote the message
            }
        }
    }

    ProviderMessage contentsOf(Message message) throws ReflectiveOperationException {
        if (accessor == null) {
            accessor = new IbmProviderMessage(ProviderMessage.class.getClassLoader());
        }
        return (ProviderMessage) accessor.of(message);
    }

    /** The client has no call that removes one property. */
    static void remove(ProviderMessage contents) throws JMSException {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (Enumeration<?> names = contents.getPropertyNames(); names.hasMoreElements();) {
            String name = (String) names.nextElement();
            properties.put(name, contents.getObjectProperty(name));
        }
        properties.remove(NAME);
        write(properties, contents); // a client that refuses one of them does so before anything is lost
        contents.clearProperties();
        write(properties, contents);
    }

    private static void write(Map<String, Object> properties, ProviderMessage contents) throws JMSException {
        for (Map.Entry<String, Object> property : properties.entrySet()) {
            contents.setObjectProperty(property.getKey(), property.getValue());
        }
    }
}
