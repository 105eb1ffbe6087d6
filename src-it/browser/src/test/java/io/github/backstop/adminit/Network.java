// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/** Relays the server's connections to the queue manager, and can hold their traffic to keep a request pending. */
final class Network implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    Network(int queueManagerPort) throws IOException {
        inBackground(() -> accept(queueManagerPort));
    }

    int port() {
        return listener.getLocalPort();
    }

    void whileHeld(Runnable steps) {
        released = new CompletableFuture<>();
        try {
            steps.run();
        } finally {
            released.complete(null);
        }
    }

    private void accept(int queueManagerPort) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket queueManager = new Socket(listener.getInetAddress(), queueManagerPort);
                inBackground(() -> copy(client, queueManager));
                inBackground(() -> copy(queueManager, client));
            }
        } catch (IOException closed) {
            // the tests have ended
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[32_768];
        try (from; to) {
            to.setTcpNoDelay(true);
            for (int length; (length = from.getInputStream().read(buffer)) >= 0;) {
                released.join();
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException closed) {
            // by the other direction
        }
    }

    private static void inBackground(Runnable task) {
        Thread thread = new Thread(task, "network");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
