// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import io.github.backstop.ejb.Backstopped;
import io.github.backstop.ejb.MessageDisposition;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

@MessageDriven
@Backstopped
public class RejectingBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        MessageDisposition.reject(message, "nobody ordered this");
    }
}
