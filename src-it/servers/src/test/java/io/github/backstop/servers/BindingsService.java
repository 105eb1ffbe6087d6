// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import jakarta.jms.JMSException;
import jakarta.jms.Message;

/** The session bean of {@link BindingsEar}, which the default interceptor wraps too. */
public class BindingsService {
    public void process(Message message) throws JMSException {
        String text = message.getBody(String.class);
        System.out.println("CALLED " + text + ".");
        if (text.contains("poison")) {
            throw new JMSException("cannot process it");
        }
    }
}
