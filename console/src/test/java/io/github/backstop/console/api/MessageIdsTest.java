// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageIdsTest {
    private static final String HEX = "414d5120" + "ab".repeat(20);

    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    @ParameterizedTest
    @ValueSource(strings = {"GET messages/%s", "GET failures/%s", "POST messages/%s/move", "POST messages/%s/skip",
        "POST messages/%s/delete", "POST messages/%s/resend", "GET dead-letters/%s", "POST dead-letters/%s/redrive"})
    void eachRouteTakesAnIdWithoutItsPrefix(String route) throws Exception {
        FakePort.full("LP").in(API.server);
        new FakeDeadLetters().in(API.server, "LP");
        String request = route.replace(" ", " /ports/LP/");

        for (String id : List.of(HEX, HEX + "-0123456789ab")) {
            Http with = API.send(request.formatted("ID:" + id));
            Http without = API.send(request.formatted(id));

            assertThat(without.status).isEqualTo(with.status);
            assertThat(without.body).hasToString(with.body.toString());
        }
    }

    @Test
    void thePortIsAskedForTheWholeId() throws Exception {
        FakeDeadLetters queue = new FakeDeadLetters().in(API.server, "LP");

        API.send("POST /ports/LP/dead-letters/" + HEX + "/redrive");

        assertThat(queue.asked).singleElement().asString().contains(",ID:" + HEX + ",");
    }

    @Test
    void otherProvidersIdsStayAsTheyAre() {
        assertThat(MessageIds.of("4711")).isEqualTo("4711");
    }
}
