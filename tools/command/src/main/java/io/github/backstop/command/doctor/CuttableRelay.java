// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.connector.ConnectionName;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes connections from the loopback address on to a queue manager, until it is told to cut them. Thread safe. */
final class CuttableRelay implements AutoCloseable {
    private final ConnectionName target;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;

    CuttableRelay(ConnectionName target) throws IOException {
        this.target = target;
        inBackground(this::accept);
    }

    /** Returns where to connect, in IBM's notation. */
    String address() {
        return "127.0.0.1(" + listener.getLocalPort() + ")";
    }

    /** Ends all connections, and each new one until {@link #restore}. */
    void cut() {
        cut = true;
        sockets.forEach(this::end);
    }

    void restore() {
        cut = false;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                inBackground(() -> relay(client));
            }
        } catch (IOException closed) {
            cut();
        }
    }

    private void relay(Socket client) {
        Socket server = new Socket();
        sockets.add(server);
        try {
            if (!cut) {
                server.connect(new InetSocketAddress(target.host(), target.port()));
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                inBackground(() -> copy(server, client));
            }
        } catch (IOException unreachable) {
            end(server);
        }
        copy(client, server);
    }

    private void copy(Socket from, Socket to) {
        try {
            OutputStream out = to.getOutputStream();
            from.getInputStream().transferTo(out);
        } catch (IOException broken) {
            // the client reports it
        } finally {
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException ignored) {
            // it has ended already
        }
    }

    private static void inBackground(Runnable task) {
        DaemonThreads.inheriting("backstop-doctor-relay", task).start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
