// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.RecoveryLimit.OPTION;
import static io.github.backstop.platform.RecoveryLimit.PROPERTY;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import javax.transaction.xa.Xid;

/**
 * The recovery at each start of Payara or GlassFish, for which new XA transactions wait. A helper thread connects to
 * the pools and hands them to the resync thread, which scans them and ends the branches.
 */
public final class PayaraResync implements ServerRecovery {
    private static final String LIMIT = "recoveryResynchTimeout";
    private static final String FIND = "getCoordinator";

    public enum Progress { NOT_BEGUN, RUNNING, DIED, ENDED, UNKNOWN }

    private final Class<?> manager;
    private final Class<?> configuration;
    private final List<String> jvmArguments;
    private volatile Supplier<List<String>> formerIds = List::of;

    PayaraResync(Class<?> manager, Class<?> configuration, List<String> jvmArguments) {
        this.manager = manager;
        this.configuration = configuration;
        this.jvmArguments = jvmArguments;
    }

    static PayaraResync read() throws ClassNotFoundException {
        return new PayaraResync(transactionClass("RecoveryManager"), transactionClass("Configuration"),
                ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    static Class<?> transactionClass(String name) throws ClassNotFoundException {
        // Payara Server exports only this neighbouring package of the module.
        return Class.forName("com.sun.jts.jta.TransactionServiceProperties").getClassLoader()
                .loadClass("com.sun.jts.CosTransactions." + name);
    }

    /** Removes Payara's time limit, unless the JVM's arguments give one. Returns empty on other servers. */
    public static Optional<PayaraResync> withoutTimeLimit(Properties system) {
        try {
            if (Product.server(system).equals(Optional.of(Product.PAYARA))) {
                PayaraResync resync = read();
                resync.removeLimit(system);
                return Optional.of(resync);
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            warn(e);
        }
        return Optional.empty();
    }

    /** Returns false on other servers. */
    public static boolean hasDied() {
        try {
            return read().progress() == Progress.DIED;
        } catch (ClassNotFoundException | LinkageError otherServer) {
            return false;
        }
    }

    /** Returns false on other servers, and where no recovery is to come. */
    public static boolean isUnfinished() {
        try {
            Progress progress = read().progress();
            return progress != Progress.ENDED && progress != Progress.UNKNOWN && !PayaraRecovery.isOff();
        } catch (ClassNotFoundException | LinkageError otherServer) {
            return false;
        }
    }

    /** Micro sets the property to 30 by itself, so only the JVM's arguments show what an administrator has chosen. */
    void removeLimit(Properties system) throws ReflectiveOperationException {
        if (hasField(LIMIT) && givenOption().isEmpty() && !"0".equals(system.setProperty(PROPERTY, "0"))) {
            if (!hasReadALimit()) {
                PlatformMessage.LIMIT_REMOVED.log(PROPERTY, OPTION);
            } else if (!PayaraRecovery.isOff()) {
                PlatformMessage.LIMIT_STAYS.log(PROPERTY, field(LIMIT), OPTION);
            }
        }
    }

    RecoveryLimit limit() throws ReflectiveOperationException {
        if (!hasField(LIMIT)) {
            return RecoveryLimit.OPTION_UNKNOWN;
        } else if (!givenOption().equals(Optional.of(OPTION))) {
            return RecoveryLimit.OPTION_MISSING;
        }
        return hasReadALimit() ? RecoveryLimit.OPTION_OVERRIDDEN : RecoveryLimit.NONE;
    }

    private boolean hasField(String name) {
        return Arrays.stream(manager.getDeclaredFields()).anyMatch(field -> field.getName().equals(name));
    }

    private Optional<String> givenOption() {
        return jvmArguments.stream().filter(argument -> argument.startsWith("-D" + PROPERTY + "="))
                .reduce((earlier, later) -> later);
    }

    private boolean hasReadALimit() throws ReflectiveOperationException {
        return (Boolean) field("initialised") && (Integer) field(LIMIT) != 0;
    }

    /**
     * ENDED does not mean success, because Payara skips pools and swallows the errors of its commits. RUNNING does not
     * mean progress, because with pending-txn-cleanup-interval the helper outlives an exception. A recovery with
     * nothing to do can look dead for a moment. UNKNOWN comes with a warning in the log.
     */
    @Override
    public Progress progress() {
        try {
            if (!(field("resyncThread") instanceof Thread resync) || resync.getState() == Thread.State.NEW) {
                return Progress.NOT_BEGUN;
            } else if (resync.isAlive()) {
                return isHelperAlive() || isPosted("uniqueRMSetReady", "UNIQUE_RMS_READY") ? Progress.RUNNING
                        : Progress.DIED;
            }
            // It is posted after the scans, unless the log is in a database.
            boolean ended = isPosted("recoveryInProgress", "RECOVERY_IN_PROGRESS")
                    || (Boolean) configuration.getMethod("isDBLoggingEnabled").invoke(null);
            return ended ? Progress.ENDED : Progress.DIED;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            warn(e);
            return Progress.UNKNOWN;
        }
    }

    /** Counts the branches with these node ids as the server's own too. */
    public void setFormerIds(Supplier<List<String>> ids) {
        formerIds = ids;
    }

    @Override
    public boolean hasForgotten(Xid branch) throws ReflectiveOperationException {
        Object current = Objects.requireNonNull(configuration.getMethod("getServerName").invoke(null), "node id");
        String node = PayaraNodeId.in(branch);
        if (!node.equals(current) && !formerIds.get().contains(node)) {
            return false;
        }
        Method find = Arrays.stream(manager.getDeclaredMethods()).filter(method -> method.getName().equals(FIND))
                .findFirst().orElseThrow(() -> new NoSuchMethodException(FIND));
        find.setAccessible(true);
        return find.invoke(null, find.getParameterTypes()[0].getConstructor(Xid.class).newInstance(branch)) == null;
    }

    private static boolean isHelperAlive() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .anyMatch(thread -> thread != null && thread.getThreadName().equals("Recovery Helper Thread"));
    }

    private boolean isPosted(String event, String onGlassFish) throws ReflectiveOperationException {
        return (Boolean) new ServerObject(field(hasField(event) ? event : onGlassFish)).get("isPosted").value();
    }

    private Object field(String name) throws ReflectiveOperationException {
        Field field = manager.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    private static void warn(Throwable unreadable) {
        Product.PAYARA.warn("known recovery manager (" + unreadable + ")", Loss.RECOVERY_PROGRESS);
    }
}
