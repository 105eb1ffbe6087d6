// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PayaraTransactionLogTest {
    /** For each attempt to open the log, whether it held the lock. */
    private static final List<Boolean> ATTEMPTS = new ArrayList<>();
    private static boolean diskFull;
    private static boolean inDatabase;

    /** Has the members of Payara's CoordinatorLog and Configuration. */
    public static final class Server {
        static boolean openLog() {
            ATTEMPTS.add(Thread.holdsLock(Server.class));
            if (diskFull) {
                throw new IllegalStateException("JTS5022");
            }
            return true;
        }

        public static boolean isRecoverable() {
            return true;
        }

        public static boolean isFileLoggingDisabled() {
            return inDatabase;
        }
    }

    private PayaraTransactionLog log;

    @BeforeEach
    void firstStart() throws NoSuchMethodException {
        ATTEMPTS.clear();
        diskFull = false;
        inDatabase = false;
        log = new PayaraTransactionLog(Server.class, Server.class);
    }

    @Test
    void opensItUnderTheLockUntilThatSucceeds() {
        diskFull = true;
        log.open();
        diskFull = false;
        log.open();
        log.open();

        assertThat(ATTEMPTS).containsExactly(true, true);
    }

    @Test
    void createsNoLogThatPayaraWouldNotWrite() {
        inDatabase = true;

        log.open();

        assertThat(ATTEMPTS).isEmpty();
    }
}
