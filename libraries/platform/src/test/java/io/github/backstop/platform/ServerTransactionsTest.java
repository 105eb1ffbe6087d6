// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerTransactionsTest {

    private static Exception completeTxTimeout() {
        return new IllegalStateException("in any language");
    }

    @Test
    void libertysTimeoutIsRecognisedByTheNameThatIsChecked() {
        assertThat(ServerTransactions.reportsTimeout(new RuntimeException(completeTxTimeout()))).isTrue();
        assertThat(ServerTransactions.reportsTimeout(new RuntimeException("rolled back"))).isFalse();
        assertThat(ServerTransactions.reportsTimeout(null)).isFalse();
    }
}
