// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.sequences.LocalSequenceBean;
import io.github.backstop.servers.sequences.Pool;
import io.github.backstop.servers.sequences.SequenceBean;
import io.github.backstop.servers.sequences.SessionlessSequenceBean;
import io.github.backstop.servers.sequences.UnsharedSequenceBean;
import io.github.backstop.servers.sequences.UntransactedSequenceBean;

/** The ports whose beans take the steps that their messages list. Each reads the queue of its name. */
enum SequencePort {
    ONE_SESSION(1, Pool.XA), FOUR_SESSIONS(4, Pool.XA), BATCHES(2, Pool.XA), NOT_SUPPORTED(1, Pool.XA),
    OWN_TRANSACTIONS(2, Pool.XA), SHARED_SESSIONS(4, Pool.XA), UNSHARED(2, Pool.UNSHARED),
    WITHOUT_XA(4, Pool.LOCAL), LOCAL_BATCHES(2, Pool.LOCAL);

    private final int sessions;
    private final Pool pool;

    SequencePort(int sessions, Pool pool) {
        this.sessions = sessions;
        this.pool = pool;
    }

    Pool pool() {
        return pool;
    }

    boolean hasBatches() {
        return this == BATCHES || this == LOCAL_BATCHES;
    }

    boolean isTransacted() {
        return this != NOT_SUPPORTED && this != OWN_TRANSACTIONS;
    }

    Class<?> bean() {
        return switch (this) {
            case NOT_SUPPORTED -> UntransactedSequenceBean.class;
            case SHARED_SESSIONS -> SessionlessSequenceBean.class;
            case UNSHARED -> UnsharedSequenceBean.class;
            case WITHOUT_XA, LOCAL_BATCHES -> LocalSequenceBean.class;
            default -> SequenceBean.class;
        };
    }

    String descriptor() {
        return BeanDescriptors.bean(name(), bean(), this == OWN_TRANSACTIONS ? "Bean" : "Container",
                "keepOrder=false redeliveryDelay=50 maximumRedeliveryDelay=1000 outagePause=1 outagePauseLimit=1 "
                + "retryFor=3 recoveryInterval=1 maximumSessions=" + sessions
                + " maximumMessages=" + (hasBatches() ? 10 : 1));
    }
}
