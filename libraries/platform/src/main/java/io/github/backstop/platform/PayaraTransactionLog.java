// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;

/**
 * Payara's transaction log. Unless recovery has read it, as at a server's first start, each of the first commits opens
 * it, without a lock. Two at once can damage it: decisions are lost, and the next start's recovery never ends.
 */
public final class PayaraTransactionLog {
    private static final Optional<PayaraTransactionLog> OF_SERVER = find();

    private final Class<?> log;
    private final Method open;
    private final Method isRecoverable;
    private final Method isOff;
    private final Method isInDatabase;
    private volatile boolean settled;

    PayaraTransactionLog(Class<?> log, Class<?> configuration) throws NoSuchMethodException {
        this.log = log;
        open = log.getDeclaredMethod("openLog");
        open.setAccessible(true);
        isRecoverable = configuration.getMethod("isRecoverable");
        isOff = configuration.getMethod("isFileLoggingDisabled");
        isInDatabase = configuration.getMethod("isDBLoggingEnabled");
    }

    private static Optional<PayaraTransactionLog> find() {
        Class<?> configuration;
        try {
            configuration = PayaraResync.transactionClass("Configuration");
        } catch (ClassNotFoundException | LinkageError otherServer) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new PayaraTransactionLog(PayaraResync.transactionClass("CoordinatorLog"), configuration));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            warn(e);
            return Optional.empty();
        }
    }

    /** Call it before a prepare, because Payara writes its decision after those. Does nothing on other servers. */
    public static void beforePrepare() {
        OF_SERVER.ifPresent(PayaraTransactionLog::open);
    }

    void open() {
        if (settled) {
            return;
        }
        // Payara's recovery takes this lock too, and all copies of the adapter share it.
        synchronized (log) {
            try {
                boolean isWritten = (Boolean) isRecoverable.invoke(null) && !(Boolean) isOff.invoke(null)
                        && !(Boolean) isInDatabase.invoke(null);
                settled = !isWritten || (Boolean) open.invoke(null);
            } catch (InvocationTargetException unwritable) {
                // Payara has logged why, and fails the commit when it tries again.
            } catch (IllegalAccessException | ClassCastException e) {
                settled = true;
                warn(e);
            }
        }
    }

    private static void warn(Throwable unknown) {
        Product.PAYARA.warn("known transaction log (" + unknown + ")", Loss.FIRST_COMMITS);
    }
}
