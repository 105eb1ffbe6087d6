// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.net;

import io.github.backstop.testing.network.Relay;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Sits between a client and the server and keeps the segments that pass, one line each: direction, bytes in hex. */
public final class Tap extends Relay {
    private final List<String> lines = new ArrayList<>();

    public Tap(int target) {
        super(target);
    }

    /** What passed so far, each kind of segment in each direction once per length. */
    public synchronized List<String> distinct() {
        Set<String> seen = new TreeSet<>();
        List<String> kept = new ArrayList<>();
        for (String line : lines) {
            byte[] bytes = HexFormat.of().parseHex(line.substring(2));
            boolean multiplexed = bytes[3] == 'M';
            if (seen.add(line.charAt(0) + " " + bytes[multiplexed ? 17 : 9] + " " + bytes.length)) {
                kept.add(line);
            }
        }
        return kept;
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            byte[] segment = pipe.readSegment();
            synchronized (this) {
                lines.add((pipe.isFromClient() ? "> " : "< ") + HexFormat.of().formatHex(segment));
            }
            pipe.write(segment);
        };
    }
}
