// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A loopback TCP proxy that delays bytes without limiting their rate. */
public final class LatencyProxy implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicLong roundTrips = new AtomicLong();
    private volatile long oneWayNanos;

    public LatencyProxy(int target) throws IOException {
        threads.execute(() -> accept(target));
    }

    public int port() {
        return listener.getLocalPort();
    }

    public int connections() {
        return sockets.size() / 2;
    }

    /** Counts each time that a socket turns from asking to answering, so conversations that overlap count once. */
    public long roundTrips() {
        return roundTrips.get();
    }

    void roundTrip(int millis) {
        oneWayNanos = TimeUnit.MILLISECONDS.toNanos(millis) / 2;
    }

    static void sleepUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.addAll(List.of(client, server));
                AtomicBoolean asked = new AtomicBoolean();
                threads.execute(() -> forward(client, server, () -> asked.set(true)));
                threads.execute(() -> forward(server, client,
                        () -> roundTrips.addAndGet(asked.getAndSet(false) ? 1 : 0)));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void forward(Socket from, Socket to, Runnable onRead) {
        ExecutorService writer = Executors.newSingleThreadExecutor();
        AtomicInteger queued = new AtomicInteger();
        byte[] buffer = new byte[65_536];
        try {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                onRead.run();
                if (oneWayNanos == 0 && queued.get() == 0) {
                    to.getOutputStream().write(buffer, 0, length);
                    continue;
                }
                byte[] bytes = Arrays.copyOf(buffer, length);
                long due = System.nanoTime() + oneWayNanos;
                queued.incrementAndGet();
                writer.execute(() -> {
                    writeAt(due, to, bytes);
                    queued.decrementAndGet();
                });
            }
        } catch (IOException e) {
            disconnect(from);
        } finally {
            writer.execute(() -> disconnect(to));
            writer.shutdown();
        }
    }

    private void writeAt(long due, Socket to, byte[] bytes) {
        sleepUntil(due);
        try {
            to.getOutputStream().write(bytes);
        } catch (IOException e) {
            disconnect(to);
        }
    }

    private void disconnect(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        sockets.forEach(this::disconnect);
        threads.shutdown();
    }
}
