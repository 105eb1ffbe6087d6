// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WaitingApiTest {
    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    @Test
    void onlyAValidRequestReachesThePortWhichLearnsTheOperator() throws Exception {
        FakePort port = new FakePort("orders", "STARTED").in(API.server);
        String move = "POST /move-waiting?port=orders&id=" + "a".repeat(48);

        assertThat(API.send(move + "&server=nobody").status).isEqualTo(404);
        assertThat(API.send("POST /move-waiting?port=typo&id=1").status).isEqualTo(404);
        assertThat(API.send("POST /move-waiting?id=1").status).isEqualTo(400);
        assertThat(port.asked).isEmpty();

        assertThat(API.send(move).status).isEqualTo(200);
        assertThat(port.asked).singleElement().asString().startsWith("moveWaiting[ID:" + "a".repeat(48) + ", alice");
    }
}
