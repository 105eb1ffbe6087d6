// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.json.JSONObject;

/** Four orders of 6 KB that differ only in the customer at their end. The server needs {@link #TRASH}. */
record FourOrders(ClientQueues queues, ConsoleAccess operator) {
    static final String TRASH = "backstop.messages.trashQueue=TRASH";
    static final String DEFINITIONS = "DEFINE QLOCAL(TRASH)\nDEFINE QLOCAL(IMPORTED)\n";

    private static final String BACKOUT = "INVOICES.BOQ";
    private static final List<String> CUSTOMERS = List.of("Adams", "Baker", "Clark", "Davis");

    void areFoundSinglyExportedDeletedAndBroughtBack() throws Exception {
        List<String> orders = CUSTOMERS.stream().map(FourOrders::order).toList();
        queues.send("INVOICES", orders);
        await().untilAsserted(() -> assertThat(queues.texts(BACKOUT)).containsExactlyInAnyOrderElementsOf(orders));
        List<String> backedOut = bytes(BACKOUT);

        for (String customer : CUSTOMERS) {
            JSONObject found = new JSONObject(operator.run("failed-messages --json --body-text " + customer));
            assertThat(found.getInt("total")).as(customer).isOne();
            assertThat(operator.run("download " + found.query("/messages/0/id"))).isEqualTo(order(customer));
        }

        String export = operator.run("export-failed --port LP.INVOICES");
        assertThat(operator.post("api/ports/LP.INVOICES/queue-work?verb=import&queue=IMPORTED", "text/plain", export)
                .body()).contains("4");
        assertThat(bytes("IMPORTED")).isEqualTo(backedOut);

        String baker = operator.deleteFailed("--body-text Baker");
        String clark = operator.deleteFailed("--body-text Clark");
        assertThat(queues.texts(BACKOUT)).containsExactlyInAnyOrder(order("Adams"), order("Davis"));
        operator.run("job-undo " + clark);
        await().untilAsserted(() -> assertThat(queues.texts(BACKOUT))
                .containsExactlyInAnyOrder(order("Adams"), order("Clark"), order("Davis")));
        operator.run("job-undo " + baker);
        await().untilAsserted(() -> assertThat(bytes(BACKOUT)).containsExactlyInAnyOrderElementsOf(backedOut));

        operator.deleteFailed("--port LP.INVOICES");
        assertThat(queues.depth(BACKOUT)).isZero();
    }

    /** Latin-1 has one character for each byte. */
    private List<String> bytes(String queue) {
        return queues.data(queue, StandardCharsets.ISO_8859_1);
    }

    private static String order(String customer) {
        return "throw <order>" + "<item>screw</item>".repeat(340) + "<customer>" + customer + "</customer></order>";
    }
}
