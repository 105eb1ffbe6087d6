// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayaraTransactionLogTest {
    /** For each attempt to open the log, whether it held the lock. */
    private static final List<Boolean> ATTEMPTS = new ArrayList<>();
    private static boolean diskFull;
    private static boolean turnedOff;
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
            return turnedOff;
        }

        public static boolean isDBLoggingEnabled() {
            return inDatabase;
        }
    }

    private PayaraTransactionLog log;

    @BeforeEach
    void firstStart() throws NoSuchMethodException {
        ATTEMPTS.clear();
        diskFull = false;
        turnedOff = false;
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void createsNoLogThatPayaraWouldNotWrite(boolean usesDatabase) {
        inDatabase = usesDatabase;
        turnedOff = !usesDatabase;

        log.open();

        assertThat(ATTEMPTS).isEmpty();
    }
}
