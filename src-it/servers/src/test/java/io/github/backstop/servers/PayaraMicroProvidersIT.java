// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.Test;

class PayaraMicroProvidersIT extends ProvidersContract {

    @Override
    Server server() {
        return new PayaraMicro();
    }

    /** Only the real pool wraps messages in a way that can hide the broker's number, which names them. */
    @Test
    void anOperatorTakesMessagesWithoutAnIdThroughThePoolOfArtemis() {
        Provider artemis = providers().stream().filter(Artemis.class::isInstance).findFirst().orElseThrow();
        ServerPort port = started("artemis.MOVES");
        port.stop();
        await().until(port::state, "STOPPED"::equals);
        try {
            artemis.send("MOVES", List.of("moved", "skipped", "deleted", "left"), true);
            List<String> ids = port.messageIds("INPUT");
            assertThat(ids).hasSize(4).doesNotHaveDuplicates().allMatch(id -> id.startsWith("NO-ID:"));
            List<String> backedOut = artemis.texts("MOVES.BOQ");

            port.invoke("handleMessage", "move", "INPUT", ids.get(0), "olga");
            port.invoke("handleMessage", "skip", "INPUT", ids.get(1), "olga");
            port.invoke("handleMessage", "delete", "INPUT", ids.get(2), "olga");
            port.invoke("handleMessage", "resend", "BACKOUT", port.messageIds("BACKOUT").get(backedOut.size()), "olga");

            assertThat(artemis.texts("MOVES")).containsExactly("left", "skipped", "moved");
            assertThat(artemis.texts("MOVES.BOQ")).isEqualTo(backedOut);
        } finally {
            // Another test counts this port's deliveries.
            artemis.texts("MOVES").forEach(text -> artemis.takeFirst("MOVES"));
            port.start();
        }
    }
}
