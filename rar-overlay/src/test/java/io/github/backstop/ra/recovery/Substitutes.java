// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.platform.PoolDatabase;
import io.github.backstop.ra.mq.MqConnections;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.management.MBeanServer;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.transaction.xa.XAException;

/**
 * The calls that {@link RewritingLoader} redirects. Each method replaces the one of the same name and parameters,
 * with the receiver first.
 */
public final class Substitutes {
    private static final Map<Map<String, String>, String> ADDRESSES = new ConcurrentHashMap<>();
    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private Substitutes() { }

    public static Properties getProperties() {
        return VirtualJvm.current().properties;
    }

    public static String getProperty(String name) {
        return getProperties().getProperty(name);
    }

    public static long nanoTime() {
        return VirtualJvm.current().uptime.toNanos();
    }

    public static Instant now() {
        return Instant.EPOCH.plus(VirtualJvm.current().uptime);
    }

    public static UUID randomUUID() {
        return new UUID(0, 0);
    }

    /** The real digest, computed once. */
    public static String address(Map<String, String> properties) {
        return ADDRESSES.computeIfAbsent(properties, PoolDatabase::address);
    }

    /** The same expressions are compiled at each start. */
    public static Pattern compile(String expression) {
        return PATTERNS.computeIfAbsent(expression, Pattern::compile);
    }

    public static String replaceAll(String text, String expression, String replacement) {
        return compile(expression).matcher(text).replaceAll(replacement);
    }

    /** The data source searches stack traces for passwords, and the model has none. */
    public static void printStackTrace(Throwable failure, PrintWriter out) { }

    /** No application defines a data source. */
    public static List<String> unrecovered(String database) {
        return List.of();
    }

    /** The adapter's own threads let go of their task, but {@link VirtualJvm} runs a sleeping one again. */
    public static Thread create(String name, Runnable task) {
        return new Thread(task, name);
    }

    public static void start(Thread thread) {
        VirtualJvm.current().threads.add(thread);
    }

    public static void addShutdownHook(Runtime runtime, Thread hook) {
        VirtualJvm.current().hooks.add(hook);
    }

    /** A completer sleeps. */
    public static boolean tryAcquire(Semaphore wakeUp, long time, TimeUnit unit) {
        throw new VirtualJvm.Unwind();
    }

    /** The server's call waits for a completer's first attempt. */
    public static boolean await(CountDownLatch attempted, long time, TimeUnit unit) {
        if (attempted.getCount() > 0) {
            VirtualJvm.current().runThreads();
        }
        return attempted.getCount() == 0;
    }

    /** A gate holds recovery up. */
    public static void parkNanos(long nanos) {
        VirtualJvm.current().run.recoveryWaits();
    }

    public static boolean isAlive(Thread ofRecovery) {
        return VirtualJvm.current().run.manager.recovering;
    }

    public static boolean isCaller() {
        return VirtualJvm.current().run.isRecoveryConnecting();
    }

    public static boolean isAnyHandlerCaller() {
        return isCaller();
    }

    /** Payara's automatic recovery is on. */
    public static boolean isOff() {
        return false;
    }

    public static XAConnection xaConnection(MqConnections connections, String qmid) throws JMSException {
        try {
            return ModelDriver.connect(qmid, XAConnection.class);
        } catch (XAException down) {
            throw new JMSException("connection refused");
        }
    }

    public static ObjectInstance registerMBean(MBeanServer server, Object bean, ObjectName name) {
        VirtualJvm.current().beans.put(name,
                bean instanceof StandardMBean standard ? standard.getImplementation() : bean);
        return new ObjectInstance(name, bean.getClass().getName());
    }

    public static void unregisterMBean(MBeanServer server, ObjectName name) {
        VirtualJvm.current().beans.remove(name);
    }

    /** Only warnings are delayed. */
    public static Executor delayedExecutor(long delay, TimeUnit unit) {
        return task -> { };
    }

    /** The last step of saving a decision, so a failure here also leaves a draft to delete. */
    public static Path move(Path draft, Path file, CopyOption... options) throws IOException {
        if (VirtualJvm.current().run.isDiskUnwritable()) {
            throw new IOException("No space left on device");
        }
        return Files.move(draft, file, options);
    }

    // A kill loses nothing that was written, so the search need not wait for the disk.

    public static void sync(FileDescriptor file) { }

    public static void force(FileChannel file, boolean metadata) { }
}
