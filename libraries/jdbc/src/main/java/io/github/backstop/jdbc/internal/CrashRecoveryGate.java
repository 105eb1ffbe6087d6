// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.port.internal.platform.PayaraRecovery;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Keeps Payara's recovery after a crash from concluding without the database. Payara asks each pool once, forgets its
 * decisions if that fails, and rolls the branches back at the following start. Other servers ask again.
 *
 * @param markers the adapter's files that tell of a crash; empty for a caller that must not wait
 */
public record CrashRecoveryGate(List<Path> markers) {
    private static final int ATTEMPTS_PER_WARNING = 60;

    public interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    public static CrashRecoveryGate forCaller(Properties system) {
        String payara = system.getProperty("com.sun.aas.instanceRoot");
        File[] found = payara == null || !PayaraRecovery.isAnyHandlerCaller() ? null
                : new File(payara, "backstop").listFiles(file -> file.getName().endsWith(".active"));
        return new CrashRecoveryGate(found == null ? List.of() : Stream.of(found).map(File::toPath).toList());
    }

    boolean waits() {
        return markers.stream().anyMatch(Files::exists);
    }

    /**
     * Repeats the attempt until it succeeds or an administrator deletes the markers. Payara forgets its decisions
     * whatever the failure was, a changed password included.
     */
    public <T, E extends Exception> T repeat(Login login, Attempt<T, E> attempt) throws E {
        for (int failures = 0;; failures++) {
            try {
                return attempt.run();
            } catch (Exception e) {
                if (!waits() || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (failures % ATTEMPTS_PER_WARNING == 0) {
                    LogMessage.RECOVERY_WAITS.log(login.account().database(), login.reason(e), markers);
                }
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        }
    }
}
