// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.jms.MessageListener;

/** Sends in a branch of its own. */
public class UnsharedSequenceBean extends SequenceBean implements MessageListener {
    @Override
    protected Pool pool() {
        return Pool.UNSHARED;
    }
}
