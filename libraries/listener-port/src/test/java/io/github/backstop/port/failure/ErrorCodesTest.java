// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.log.ErrorCodes;
import java.net.URISyntaxException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ErrorCodesTest {
    @Test
    void theTraceHasTheCodesOfEachException() {
        Exception thrown = new SQLException("batch failed", "40001", 1213, new SQLException("deadlock", "40P01"));

        assertThat(FailureCause.of(thrown).chain().trace()).containsSubsequence(
                "batch failed\n\t[SQL state 40001, error code 1213]\n", "deadlock\n\t[SQL state 40P01]\n");
    }

    @Test
    void proseIsNoCode() {
        assertThat(ErrorCodes.of(new URISyntaxException("input", "secret"))).isEmpty();
        assertThat(ErrorCodes.of(new SQLException("no state"))).isEmpty();
    }
}
