// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.accounts;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Needs no persistence unit in its own module. */
public class PlainBean implements MessageListener {
    @Override
    public void onMessage(Message message) { }
}
