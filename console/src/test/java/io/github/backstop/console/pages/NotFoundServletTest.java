// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.Http;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NotFoundServletTest {

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void linksToTheOverviewWithoutNeedingALogin(String method) throws IOException {
        Http http = new Http(method, "/not-found", null);

        new NotFoundServlet().service(http.request(), http.response());

        assertThat(http.status).isEqualTo(404);
        assertThat(http.body.toString()).contains("href=\"/backstop/\"", "/backstop/assets/console.css");
    }
}
