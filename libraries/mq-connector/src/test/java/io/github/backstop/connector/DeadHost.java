// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A loopback port that never answers. */
public final class DeadHost implements AutoCloseable {
    /** How it fails. */
    public enum Kind {
        /** Drops connection requests, as Linux does when the backlog is full. */
        OFF,
        /** Accepts connections and stays silent. */
        FROZEN
    }

    private final ServerSocket listener;
    private final List<Socket> held = new CopyOnWriteArrayList<>();

    public DeadHost(Kind kind) throws IOException {
        listener = new ServerSocket(0, kind == Kind.OFF ? 1 : 50, InetAddress.getLoopbackAddress());
        if (kind == Kind.OFF) {
            fillBacklog();
        } else {
            Thread thread = new Thread(this::accept, "frozen host");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void fillBacklog() throws IOException {
        try {
            while (true) {
                Socket filler = new Socket();
                held.add(filler);
                filler.connect(listener.getLocalSocketAddress(), 200);
            }
        } catch (SocketTimeoutException full) {
            // further requests are dropped
        }
    }

    private void accept() {
        try {
            while (true) {
                held.add(listener.accept());
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    public String address() {
        return "127.0.0.1(" + listener.getLocalPort() + ")";
    }

    /** How many connections a frozen host has accepted. */
    public int accepted() {
        return held.size();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : held) {
            socket.close();
        }
    }
}
