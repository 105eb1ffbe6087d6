// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.wire;

import io.github.backstop.testing.network.Relay;

/** Stands between one client and the queue manager, and notes every byte that goes by. */
final class RecordingProxy extends Relay {
    private final Capture capture = new Capture();

    RecordingProxy(int port) {
        super(port);
    }

    /** What went by so far. */
    Capture capture() {
        return capture;
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            byte[] bytes = pipe.read();
            // noted before it goes on: so answers come behind what they answer
            capture.add(pipe.isFromClient(), bytes);
            pipe.write(bytes);
        };
    }
}
