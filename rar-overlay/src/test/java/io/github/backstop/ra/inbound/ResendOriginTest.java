// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.formats.DeadLetterHeader;
import io.github.backstop.formats.StructureOutput;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Resending never gives a message to another application. */
@Tag("client")
class ResendOriginTest extends MoverFixture {

    private static Original sentTo(String queue) {
        return Original.rfh2(273, 819, 1208, "<jms><Dst>queue:///" + queue + "?priority=4</Dst></jms>");
    }

    private static Original deadLetter(String queue, String manager) {
        StructureOutput out = StructureOutput.create(ByteOrder.BIG_ENDIAN, StandardCharsets.ISO_8859_1);
        new DeadLetterHeader(2053, queue, manager, 273, -2, "MQSTR", 7, "QM1", "20261130", "12345678").write(out);
        return Original.of("MQDEAD", 273, 1208, out.bytes("order".getBytes(StandardCharsets.UTF_8)).toByteArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"REFUNDS", "REFUNDS.ALIAS"})
    void onlyThePortOfItsOriginResendsAMessage(String destination) throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(REFUNDS) BOQNAME(BOQ)\nDEFINE QALIAS(REFUNDS.ALIAS) TARGET(REFUNDS)");
        put("BOQ", sentTo(destination));
        ListenerPortMXBean port = stoppedPort("Q1");

        assertThat(port.browseMessages("BACKOUT", 10)).extracting(OpenMessage::getOrigin).containsExactly(destination);
        assertThatThrownBy(() -> port.handleMessage("resend", "BACKOUT", ID, "alice"))
                .hasMessageContaining("sent to queue REFUNDS, not to Q1");
        stoppedPort("REFUNDS").handleMessage("resend", "BACKOUT", ID, "alice");

        assertThat(site.depth("REFUNDS")).isOne();
        assertThat(site.depth("Q1")).isZero();
    }

    static Stream<Arguments> unknownOrigins() {
        return Stream.of(Arguments.of("BACKOUT", Original.text("plain")), Arguments.of("BACKOUT", sentTo("BOQ")),
                Arguments.of("BACKOUT", sentTo("SENDERS.REMOTE")), Arguments.of("DEAD_LETTER", deadLetter("BOQ", "")));
    }

    @ParameterizedTest
    @MethodSource("unknownOrigins")
    void anUnknownOriginIsRefusedUntilTheOperatorNamesIt(String place, Original message) throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(REFUNDS) BOQNAME(BOQ)");
        put(place.equals("BACKOUT") ? "BOQ" : "DLQ", message);
        ListenerPortMXBean port = stoppedPort("Q1");
        stoppedPort("REFUNDS");

        assertThatThrownBy(() -> port.handleMessage("resend", place, ID, "alice"))
                .hasMessageContainingAll("Q1 shares BOQ with REFUNDS", "move BOQ TARGET");

        site.queueManager().mqsc("ALTER QLOCAL(REFUNDS) BOQNAME(OTHER)");
        assertThatThrownBy(() -> port.handleMessage("resend", place, ID, "alice"))
                .hasMessageContainingAll("its origin is unknown", "an application without a port");
        assertThat(site.depth("Q1")).isZero();

        port.resendMessage(place, ID, "Q1", "alice");
        assertThat(site.depth("Q1")).isOne();
    }

    @Test
    void aDeadLetterForAnotherQueueManagerIsNotThePorts() throws Exception {
        put("DLQ", deadLetter("Q1", "PARIS"));
        ListenerPortMXBean port = stoppedPort("Q1");

        assertThat(port.browseMessages("DEAD_LETTER", 10)).isEmpty();
        assertThatThrownBy(() -> port.handleMessage("resend", "DEAD_LETTER", ID, "alice"))
                .hasMessageContaining("not on queue DLQ");
    }

    @Test
    void skipKeepsTheHeaderAndResendResolvesAnInheritedCcsid() throws Exception {
        Original letter = deadLetter("Q1", "QM1");
        put("DLQ", letter);

        stoppedPort("DLQ").handleMessage("skip", "", ID, "alice");
        assertThat(on("DLQ").get(0).data()).isEqualTo(letter.data());

        stoppedPort("Q1").handleMessage("resend", "DEAD_LETTER", ID, "alice");
        assertThat(on("Q1").get(0).descriptor().codedCharSetId()).isEqualTo(1208);
        assertThat(site.bodies("Q1")).containsExactly("order");
    }
}
