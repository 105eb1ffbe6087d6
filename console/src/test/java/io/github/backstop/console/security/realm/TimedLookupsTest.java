// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TimedLookupsTest {

    @Test
    void aStoreThatHangsHoldsNoRequestAndFewThreads() {
        TimedLookups lookups = new TimedLookups(Duration.ofMillis(20));
        CompletableFuture<Optional<List<String>>> answer = new CompletableFuture<>();
        UserStore hanging = user -> Waits.join(answer);
        try {
            for (int i = 0; i <= TimedLookups.MAX_THREADS; i++) {
                assertThatExceptionOfType(RealmUnavailableException.class)
                        .isThrownBy(() -> lookups.groupsOf(hanging, "olga"))
                        .withMessageContaining(i < TimedLookups.MAX_THREADS ? "no answer within" : "earlier look-ups");
            }
        } finally {
            answer.complete(Optional.of(List.of("ops")));
        }

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(lookups.groupsOf(hanging, "olga")).contains(List.of("ops")));
    }
}
