// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.privacy.LimitedView;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.journal.MessageKey;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivacyApiTest {
    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();
    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    @ParameterizedTest
    @ValueSource(strings = {"/ports", "/ports/orders", "/ports/orders/failures/ID:4711",
        "/ports/orders/messages/ID:4711", "/failure-groups", "/failed-messages", "/failed-message?id=m1", "/history"})
    void aLimitedViewerGetsNoExceptionText(String path) throws Exception {
        rules.set("limit viewers");
        FakePort.full("orders").in(API.server);
        failed("ID:4711");

        assertThat(API.send("GET " + path).body.toString()).contains("sold out");
        for (String accept : new String[] {"application/json", "text/plain"}) {
            Http http = API.send(ApiRuntime.request("GET " + path).header("Accept", accept).as(Http.VIEWER));
            assertThat(http.status).isEqualTo(200);
            assertThat(http.body.toString()).containsAnyOf("NoStock", "IllegalState").doesNotContain("sold out");
        }
    }

    /** Nothing in such a text shows that it quotes an exception, so the field's name must. */
    @Test
    void aShortCauseLosesItsTextAlthoughItsClassHasNoPackage() throws Exception {
        rules.set("limit viewers");

        assertThat(LimitedView.of(Map.of("shortCause", "NoStock: sold out"), false))
                .isEqualTo(Map.of("shortCause", "NoStock: (text hidden)"));
    }

    @Test
    void anOperatorErasesOneMessagesHistory() {
        failed("ID:7");

        assertThat(API.send(ApiRuntime.request("POST /erase-history?id=ID:7").as(Http.VIEWER)).status).isEqualTo(403);
        assertThat(API.send("POST /erase-history?id=").status).isEqualTo(400);
        assertThat(API.send("POST /erase-history?id=ID:7").body.toString()).contains("Erased 1 entry");
        assertThat(API.send("GET /history?messageId=ID:7").body.toString()).contains("erased the history")
                .doesNotContain("sold out");
        assertThat(API.send("POST /erase-history?id=ID:7").status).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"downloadBody", "downloadOriginal", "downloadDeleted",
        "exportFailedMessages", "editAndResend"})
    void masksRefuseWhatNeedsTheOriginal(String route) throws Exception {
        rules.set("mask card-numbers");

        assertThat(API.send(Route.named(route).request()).status).isEqualTo(403);
    }

    private static void failed(String id) {
        new JournalEntries(API.journalServer, Clock.systemUTC()).failed(new MessageKey(id, ""), 1, "sold out");
    }
}
