// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.jms.MessageListener;

/** Starts without a session, whose connection all other sessions of its transactions would share. */
public class SessionlessSequenceBean extends SequenceBean implements MessageListener {
    @Override
    protected boolean opensEarly(int instance) {
        return false;
    }
}
