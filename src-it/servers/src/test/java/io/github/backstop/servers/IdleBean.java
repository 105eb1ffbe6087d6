// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** For ports that get no message. */
public class IdleBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        throw new IllegalStateException("no message was expected");
    }
}
