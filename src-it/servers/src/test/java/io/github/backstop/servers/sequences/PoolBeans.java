// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.jms.MessageListener;

/** Beans that differ in how they use pools. */
public final class PoolBeans {

    private PoolBeans() { }

    /** Starts without a session, whose connection all other sessions of its transactions would share. */
    public static class WithoutSession extends SequenceBean implements MessageListener {
        @Override
        protected boolean opensEarly(int instance) {
            return false;
        }
    }

    /** Sends in a branch of its own. */
    public static class Unshared extends SequenceBean implements MessageListener {
        @Override
        protected Pool pool() {
            return Pool.UNSHARED;
        }
    }

    /** Sends without XA. */
    public static class Local extends SequenceBean implements MessageListener {
        @Override
        protected Pool pool() {
            return Pool.LOCAL;
        }
    }
}
