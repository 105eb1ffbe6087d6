// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import io.github.backstop.testing.network.Pipe;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;

/** A network between client and queue manager that falls silent: nothing passes any more, and nobody is told. */
final class StallingProxy extends Relay {
    private volatile boolean stalled;

    /** @param target port of the queue manager */
    StallingProxy(int target) {
        super(target);
    }

    void stall() {
        stalled = true;
    }

    @Override
    protected Hook hook() {
        return new Hook() {
            @Override
            public void carry(Pipe pipe) throws IOException {
                byte[] bytes = pipe.read();
                if (!stalled) {
                    pipe.write(bytes);
                }
            }

            @Override
            public void ended(Pipe pipe) {
                if (!stalled) {
                    pipe.link().cut();
                }
            }
        };
    }
}
