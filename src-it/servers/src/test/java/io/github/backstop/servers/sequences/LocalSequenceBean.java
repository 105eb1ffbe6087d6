// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.jms.MessageListener;

/** Sends without XA. */
public class LocalSequenceBean extends SequenceBean implements MessageListener {
    @Override
    protected Pool pool() {
        return Pool.LOCAL;
    }
}
