// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretsTest {

    @Test
    void aServersAnswerShowsVariablesInPlaceOfTheirValues() {
        Secrets secrets = new Secrets(Map.of("MQ_PASSWORD", "a$1", "DB_PASSWORD", "a$1 b", "MQ_USER", "orders",
                "CHAT", "https://chat.example.com/key", "UNUSED_PASSWORD", ""));

        assertThat(secrets.hiddenIn("orders: a$1 b, a$1 and https://chat.example.com/key are refused"))
                .isEqualTo("orders: ${DB_PASSWORD}, ${MQ_PASSWORD} and ${CHAT} are refused");
    }
}
