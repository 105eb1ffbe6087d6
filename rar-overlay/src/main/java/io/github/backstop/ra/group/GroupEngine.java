// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.group;

import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import java.util.function.Function;

/** One bean's consumer on every member of a group. The port works for as long as one member does. */
final class GroupEngine implements Delegate {
    private final String port;
    private final Roster roster;
    private final Function<Member, Delegate> engines;

    // the port calls from one thread at a time, but not always from the same one
    private volatile Readers readers;
    private volatile String consumer = "";

    /** @param engines creates the consumer for one member, anew for each connection */
    GroupEngine(String port, Roster roster, Function<Member, Delegate> engines) {
        this.port = port;
        this.roster = roster;
        this.engines = engines;
    }

    @Override
    public void activate(Activation activation) throws Exception {
        Readers fresh = new Readers(port, roster, engines, activation);
        try {
            consumer = fresh.start();
        } catch (Exception | Error e) {
            fresh.close();
            throw e;
        }
        readers = fresh;
    }

    @Override
    public void deactivate() {
        Readers old = readers;
        readers = null;
        if (old != null) {
            old.close();
        }
    }

    @Override
    public String consumer() {
        return consumer;
    }
}
