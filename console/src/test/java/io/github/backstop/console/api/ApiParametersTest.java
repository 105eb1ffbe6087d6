// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ApiParametersTest {
    private static final Map<String, String> SAMPLES = Map.of("place", "BACKOUT", "most", "7", "body", "9", "filter",
            "DESTQ(A)", "perSecond", "2.5", "dryRun", "true", "messageId", "ID:99", "target", "B", "dryrun", "true");

    /** Each MXBean operation that the API has invoked, with its arguments. */
    private final List<String> invoked = new ArrayList<>();
    private final ApiServlet api;

    ApiParametersTest() throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        FakePort.full("orders").in(server);
        new FakeDeadLetters().in(server, "orders");
        api = new ApiServlet(new Ports((MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    if (method.getName().equals("invoke")) {
                        invoked.add(Arrays.deepToString(arguments));
                    }
                    try {
                        return method.invoke(server, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                })));
    }

    @ParameterizedTest
    @EnumSource(value = ApiRoute.class, names = "OPENAPI", mode = EnumSource.Mode.EXCLUDE)
    void eachParameterReachesThePortOrIsRefused(ApiRoute route) throws IOException {
        send(request(route));
        List<String> without = List.copyOf(invoked);

        for (Map.Entry<String, String> sample : SAMPLES.entrySet()) {
            if (send(request(route).parameter(sample.getKey(), sample.getValue())) == 400) {
                assertThat(invoked).as(sample.getKey()).isEmpty();
            } else {
                assertThat(invoked).as(sample.getKey()).isNotEqualTo(without);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"REDRIVE_ALL, dryRun, 1", "REDRIVE_ALL, dryRun, ''", "REDRIVE_ALL, most, 0.5", "REDRIVE_ALL, most, ''",
        "QUEUE_WORK, messageId, ''", "QUEUE_WORK, messageId, ' '", "DELETE, place, ''", "MESSAGES, most, abc",
        "MESSAGES, most, 3000", "MESSAGE, body, 70000"})
    void anInvalidValueIsRefused(ApiRoute route, String name, String value) throws IOException {
        Http http = request(route).parameter(name, value);

        assertThat(send(http)).isEqualTo(400);
        assertThat(http.body.toString()).contains("invalid " + name);
        assertThat(invoked).isEmpty();
    }

    @Test
    void aRepeatedParameterIsRefused() throws IOException {
        assertThat(send(request(ApiRoute.REDRIVE_ALL).parameter("dryRun", "false", "true"))).isEqualTo(400);
        assertThat(invoked).isEmpty();
    }

    @Test
    void parametersInAJsonBodyAreRefused() throws IOException {
        assertThat(send(request(ApiRoute.REDRIVE_ALL).content("{\"dryRun\":true}"))).isEqualTo(400);
        assertThat(invoked).isEmpty();
        assertThat(send(request(ApiRoute.REDRIVE_ALL).content("{}"))).isEqualTo(200);
    }

    private static Http request(ApiRoute route) {
        return new Http(route.method(), "/api", route.template().replace("{port}", "orders")
                .replace("{messageId}", "ID:4711")).as(Http.OPERATOR);
    }

    private int send(Http http) throws IOException {
        invoked.clear();
        if (http.request().getMethod().equals("GET")) {
            api.doGet(http.request(), http.response());
        } else {
            api.doPost(http.request(), http.response());
        }
        return http.status;
    }
}
