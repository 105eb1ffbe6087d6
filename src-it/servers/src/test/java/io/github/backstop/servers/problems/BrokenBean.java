// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.problems;

import jakarta.annotation.PostConstruct;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Cannot be created. */
public class BrokenBean implements MessageListener {

    @PostConstruct
    void fail() {
        throw new IllegalStateException("the price list is missing");
    }

    @Override
    public void onMessage(Message message) { }
}
