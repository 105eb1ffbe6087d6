// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TrashNameTest {
    @Test
    void theLongestNameThatFitsIsKeptWhole() {
        assertThat(TrashName.of("Q".repeat(42))).isEqualTo("Q".repeat(42) + ".TRASH");
    }

    @Test
    void longNamesThatDifferOnlyAtTheirEndsShareNoTrash() {
        assertThat(TrashName.of("Q".repeat(47) + "1")).matches("Q{33}\\.[0-9A-F]{8}\\.TRASH")
                .isNotEqualTo(TrashName.of("Q".repeat(47) + "2"));
    }
}
